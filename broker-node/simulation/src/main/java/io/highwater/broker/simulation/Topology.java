package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.MetadataResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A client's cache of partition leaders.
final class Topology {
    private static final int VERSION = 12;
    private static final long TIMEOUT_MS = 2_000;
    private static final long BACKOFF_MS = 50;

    private final Client client;
    private final Simulation simulation;
    private final Map<TopicPartition, Leader> leaders = new HashMap<>();

    /// A partition's leader and leader epoch, and the topic id for requests.
    record Leader(int node, int epoch, Uuid topicId) {}

    Topology(Client client, Simulation simulation) {
        this.client = client;
        this.simulation = simulation;
    }

    /// Returns the cached leader, or requests metadata until there is one; on a fiber.
    Leader leaderOf(TopicPartition partition) {
        Leader known = leaders.get(partition);
        while (known == null) {
            refresh(partition.topic());
            known = leaders.get(partition);
            if (known == null) {
                simulation.fibers().sleepMs(BACKOFF_MS);
            }
        }
        return known;
    }

    /// Discards a cached leader that proved to be wrong or outdated.
    void forget(TopicPartition partition) {
        leaders.remove(partition);
    }

    private void refresh(String topic) {
        var request = new MetadataRequest()
                .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(topic)))
                .allowAutoTopicCreation(false);
        try {
            adopt(client.ask(
                    simulation.anyNode(), ApiKey.METADATA, VERSION, request, MetadataResponse::read, TIMEOUT_MS));
        } catch (Client.NoAnswerException _) {
            // The caller retries after a back-off.
        }
    }

    private void adopt(MetadataResponse response) {
        for (MetadataResponse.MetadataResponseTopic topic : response.topics()) {
            @Nullable String name = topic.name();
            if (name == null || topic.errorCode() != 0) {
                continue;
            }
            topic.partitions().forEach(partition -> {
                var id = new TopicPartition(name, partition.partitionIndex());
                boolean isNews = partition.leaderEpoch() >= simulation.history().epoch(id);
                if (partition.leaderId() >= 0 && partition.errorCode() == 0 && isNews) {
                    leaders.put(id, new Leader(partition.leaderId(), partition.leaderEpoch(), topic.topicId()));
                } else {
                    leaders.remove(id);
                }
            });
        }
    }
}
