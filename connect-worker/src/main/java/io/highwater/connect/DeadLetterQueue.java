package io.highwater.connect;

import static org.apache.kafka.common.config.TopicConfig.RETENTION_MS_CONFIG;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;

/// The dead letter topic of a sink connector. Its retention is unlimited, so that records stay until an operator
/// handles them; Connect would create it with the cluster's default retention.
record DeadLetterQueue(String topic) {
    private static final ConfigEntry UNLIMITED = new ConfigEntry(RETENTION_MS_CONFIG, "-1");

    static Optional<DeadLetterQueue> of(Map<String, String> connector) {
        return Optional.ofNullable(connector.get("errors.deadletterqueue.topic.name"))
                .map(DeadLetterQueue::new);
    }

    /// Creates the topic, or makes its retention unlimited. An existing topic-level `retention.ms` is kept.
    ///
    /// @param worker the worker's settings, with the bootstrap servers and credentials
    void prepare(Map<String, String> worker) throws IOException, InterruptedException {
        var client = new HashMap<String, Object>(worker);
        client.put(AdminClientConfig.CLIENT_ID_CONFIG, topic);
        try (var admin = Admin.create(client)) {
            if (!create(admin)) {
                liftRetention(admin);
            }
        } catch (ExecutionException | KafkaException e) {
            throw new IOException("the topic %s cannot be prepared: %s".formatted(topic, e.getMessage()), e);
        }
    }

    /// Creates the topic; returns false if it already exists.
    private boolean create(Admin admin) throws ExecutionException, InterruptedException {
        var wanted = new NewTopic(topic, Optional.of(1), Optional.empty())
                .configs(Map.of(UNLIMITED.name(), UNLIMITED.value()));
        try {
            admin.createTopics(List.of(wanted)).all().get();
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TopicExistsException) {
                return false;
            }
            throw e;
        }
    }

    private void liftRetention(Admin admin) throws ExecutionException, InterruptedException {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        for (var settings : admin.describeConfigs(List.of(resource)).all().get().values()) {
            if (settings.get(RETENTION_MS_CONFIG).source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) {
                var change = new AlterConfigOp(UNLIMITED, AlterConfigOp.OpType.SET);
                admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                        .all()
                        .get();
            }
        }
    }
}
