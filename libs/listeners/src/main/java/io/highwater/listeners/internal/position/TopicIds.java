package io.highwater.listeners.internal.position;

import io.highwater.kafka.internal.Futures;
import io.highwater.listeners.internal.retry.ServerUnavailableException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/// The ids of one consumer's topics, which tell a topic from an earlier one with the same name. Kafka's consumer does
/// not reveal them. They are rarely needed, so each lookup has an admin client of its own.
///
/// Thread-safety: any thread.
public final class TopicIds {
    private final Map<String, Object> adminSettings;
    private volatile Map<String, String> known = new ConcurrentHashMap<>();

    public TopicIds(Map<String, Object> adminSettings) {
        this.adminSettings = adminSettings;
    }

    /// @throws ServerUnavailableException if the cluster does not respond, or lacks the topic
    String of(String topic) {
        return known.computeIfAbsent(topic, this::lookUp);
    }

    /// Must be called whenever the consumer may have reached a new topic. It does not wait for a running lookup.
    void forget() {
        known = new ConcurrentHashMap<>();
    }

    private String lookUp(String topic) {
        try (var admin = Admin.create(adminSettings)) {
            var described = Futures.get(admin.describeTopics(List.of(topic)).allTopicNames());
            return Objects.requireNonNull(described.get(topic)).topicId().toString();
        } catch (KafkaException e) {
            throw new ServerUnavailableException("could not look up the topic id of " + topic, e);
        }
    }
}
