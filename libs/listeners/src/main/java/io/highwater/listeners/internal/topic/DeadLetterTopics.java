package io.highwater.listeners.internal.topic;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates a dead letter topic before its first record. Startup creates only those for topics that typed listeners
/// name, so this class covers topic patterns, assigned partitions and untyped listeners.
///
/// Thread-safety: any thread.
public final class DeadLetterTopics {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterTopics.class);

    private final Map<String, Object> adminSettings;
    private final Function<String, NewTopic> defaults;
    private final Set<String> known = ConcurrentHashMap.newKeySet();

    public DeadLetterTopics(Map<String, Object> adminSettings, Function<String, NewTopic> defaults) {
        this.adminSettings = TopicProvisioner.impatient(adminSettings);
        this.defaults = defaults;
    }

    /// Creates the topic if it is missing. Only logs a failure, as the user may still be allowed to write it.
    public void createIfMissing(String name) {
        if (known.contains(name)) {
            return;
        }
        try (var admin = Admin.create(adminSettings)) {
            TopicProvisioner.createMissing(admin, List.of(RequiredTopics.deadLetterTopic(name, defaults)));
            known.add(name);
        } catch (ExecutionException | KafkaException e) {
            LOG.atWarn().addKeyValue("topic", name).log("could not create the topic {}: {}", name, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
