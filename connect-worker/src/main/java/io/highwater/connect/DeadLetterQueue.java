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

/// The topic for the records that a sink cannot read. They wait for an operator, however long that takes; Connect would
/// create the topic with the cluster's retention.
record DeadLetterQueue(String topic) {
    private static final ConfigEntry UNLIMITED = new ConfigEntry(RETENTION_MS_CONFIG, "-1");

    static Optional<DeadLetterQueue> of(Map<String, String> connector) {
        return Optional.ofNullable(connector.get("errors.deadletterqueue.topic.name"))
                .map(DeadLetterQueue::new);
    }

    /// Creates the topic, or lifts its retention. A retention that is set for this very topic stays.
    ///
    /// @param worker its settings, which hold the addresses and the login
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

    /// Returns false when the topic exists.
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
