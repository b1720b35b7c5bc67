package io.highwater.insights.projection;

import io.highwater.insights.topology.InsightsTopology;
import io.highwater.kafka.internal.Backlog;
import io.highwater.kafka.internal.ConnectTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// Manages the service's topics and consumer groups. Each call times out within seconds. Not thread-safe.
record ClusterAdmin(Admin admin, Backlog backlog, GenerationLog generations, InsightsSettings.NewTopics shape)
        implements AutoCloseable {
    private static final int TIMEOUT_MS = 8_000;

    /// Connects to the cluster, and creates any missing topics.
    static ClusterAdmin connect(InsightsSettings settings) throws ExecutionException, InterruptedException {
        Map<String, Object> client = settings.client();
        client.putAll(Map.of(
                "default.api.timeout.ms",
                TIMEOUT_MS,
                "max.block.ms",
                TIMEOUT_MS,
                "delivery.timeout.ms",
                TIMEOUT_MS,
                "request.timeout.ms",
                TIMEOUT_MS / 2));
        ConnectTimeouts.addDefaults(client);
        var admin = Admin.create(client);
        try {
            createTopics(admin, settings.topics());
            return new ClusterAdmin(admin, new Backlog(admin, client), new GenerationLog(client), settings.topics());
        } catch (ExecutionException | InterruptedException | KafkaException e) {
            admin.close(Duration.ZERO);
            throw e;
        }
    }

    private static void createTopics(Admin admin, InsightsSettings.NewTopics shape)
            throws ExecutionException, InterruptedException {
        Set<String> there = admin.listTopics().names().get();
        var missing = Stream.of(
                        new NewTopic(InsightsTopology.SOURCE, shape.partitions(), shape.replicationFactor()),
                        keptForGood(InsightsTopology.DEAD_LETTERS, shape),
                        keptForGood(GenerationLog.TOPIC, shape))
                .filter(topic -> !there.contains(topic.name()))
                .toList();
        for (var creation : admin.createTopics(missing).values().values()) {
            await(creation, TopicExistsException.class);
        }
    }

    private static NewTopic keptForGood(String name, InsightsSettings.NewTopics shape) {
        return new NewTopic(name, 1, shape.replicationFactor()).configs(Map.of("retention.ms", "-1"));
    }

    /// Returns the generation log's topic id, which differs on a copy of the cluster, where the offsets differ too.
    Uuid identity() throws ExecutionException, InterruptedException {
        return describe(GenerationLog.TOPIC).topicId();
    }

    /// Describes the source topic. Also recreates a deleted dead letter topic, or Kafka Streams would fail on it.
    SourceTopic source() throws ExecutionException, InterruptedException {
        var ids = new HashMap<String, String>();
        for (TopicListing topic : admin.listTopics().listings().get()) {
            ids.put(topic.name(), topic.topicId().toString());
        }
        if (!ids.containsKey(InsightsTopology.DEAD_LETTERS)) {
            await(
                    admin.createTopics(List.of(keptForGood(InsightsTopology.DEAD_LETTERS, shape)))
                            .all(),
                    TopicExistsException.class);
        }
        if (!ids.containsKey(InsightsTopology.SOURCE)) {
            throw new UnavailableException(InsightsTopology.SOURCE + " does not exist; the services create it again");
        }
        // The topic id and the partitions must come from the same response.
        TopicDescription source = describe(InsightsTopology.SOURCE);
        ids.put(source.name(), source.topicId().toString());
        var partitions = source.partitions().stream()
                .map(partition -> new TopicPartition(source.name(), partition.partition()))
                .toList();
        return new SourceTopic(backlog.starts(partitions), ids);
    }

    /// Deletes the groups and changelogs of earlier generations. Returns false if an instance still runs one.
    boolean deleteBefore(int generation) throws ExecutionException, InterruptedException {
        Map<Integer, List<String>> changelogs = new TreeMap<>();
        for (String topic : admin.listTopics().names().get()) {
            Generation.numberIn(topic)
                    .filter(number -> number < generation)
                    .ifPresent(number -> changelogs
                            .computeIfAbsent(number, _ -> new ArrayList<>())
                            .add(topic));
        }
        for (var earlier : changelogs.entrySet()) {
            try {
                await(
                        admin.deleteConsumerGroups(List.of(Generation.applicationId(earlier.getKey())))
                                .all(),
                        GroupIdNotFoundException.class);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof GroupNotEmptyException) {
                    return false;
                }
                throw e;
            }
            await(admin.deleteTopics(earlier.getValue()).all(), UnknownTopicOrPartitionException.class);
        }
        return true;
    }

    private TopicDescription describe(String topic) throws ExecutionException, InterruptedException {
        return Objects.requireNonNull(
                admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic));
    }

    /// @param alreadyDone the exception to ignore, which means that another instance made the change first
    private static void await(KafkaFuture<?> change, Class<? extends KafkaException> alreadyDone)
            throws ExecutionException, InterruptedException {
        try {
            change.get();
        } catch (ExecutionException e) {
            if (!alreadyDone.isInstance(e.getCause())) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        generations.close();
        backlog.close();
        admin.close(Duration.ZERO);
    }
}
