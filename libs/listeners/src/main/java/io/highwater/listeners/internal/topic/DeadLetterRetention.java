package io.highwater.listeners.internal.topic;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes sure that dead letter topics exist and lose nothing, and remembers for health where that is not so.
///
/// Thread-safety: any thread.
public final class DeadLetterRetention {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterRetention.class);

    /// The settings under which a broker deletes nothing. Compaction would keep one dead letter of each key.
    private static final Map<String, String> FOR_GOOD = Map.of(
            TopicConfig.RETENTION_MS_CONFIG, "-1",
            TopicConfig.RETENTION_BYTES_CONFIG, "-1",
            TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE);

    private final Map<String, Object> adminSettings;
    private final Function<String, NewTopic> defaults;
    private final Map<String, NewTopic> known = new ConcurrentHashMap<>();
    private final Map<String, String> denied = new ConcurrentSkipListMap<>();
    private final Map<String, String> chosen = new ConcurrentSkipListMap<>();

    public DeadLetterRetention(Map<String, Object> adminSettings, Function<String, NewTopic> defaults) {
        this.adminSettings = TopicProvisioner.impatient(adminSettings);
        this.defaults = defaults;
    }

    static NewTopic topic(String name, Function<String, NewTopic> defaults) {
        return defaults.apply(name).configs(FOR_GOOD);
    }

    /// Prepares a topic that the start did not know of, as for a topic pattern or an untyped listener. Only logs a
    /// failure, as the user may still be allowed to write the topic.
    public void prepare(String name) {
        if (known.containsKey(name)) {
            return;
        }
        try (var admin = Admin.create(adminSettings)) {
            var topic = topic(name, defaults);
            TopicProvisioner.createMissing(admin, List.of(topic));
            watch(topic);
            enforce(admin);
        } catch (ExecutionException | KafkaException e) {
            LOG.atWarn().addKeyValue("topic", name).log("could not prepare the topic {}: {}", name, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void watch(NewTopic topic) {
        known.put(topic.name(), topic);
    }

    boolean isIdle() {
        return known.isEmpty();
    }

    /// Changes the settings under which the known topics would lose dead letters.
    ///
    /// @throws ExecutionException if the cluster does not answer
    void enforce(Admin admin) throws ExecutionException, InterruptedException {
        var resources = known.keySet().stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList();
        for (var described : admin.describeConfigs(resources).values().entrySet()) {
            var name = described.getKey().name();
            try {
                var changes = changesFor(
                        Objects.requireNonNull(known.get(name)),
                        described.getValue().get());
                if (!changes.isEmpty()) {
                    admin.incrementalAlterConfigs(Map.of(described.getKey(), changes))
                            .all()
                            .get();
                }
                denied.remove(name);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof TimeoutException) {
                    throw e;
                }
                // A topic that was just created takes a moment to reach all brokers. The next check finds it.
                if (!(e.getCause() instanceof RetriableException)) {
                    noteDenial(name, e);
                }
            }
        }
    }

    /// Leaves a retention alone that is set on the topic or in the application's `NewTopic`: the user has chosen it.
    private Collection<AlterConfigOp> changesFor(NewTopic topic, Config config) {
        var declared = Objects.requireNonNullElse(topic.configs(), Map.<String, String>of());
        var changes = new ArrayList<AlterConfigOp>();
        var limits = new TreeSet<String>();
        FOR_GOOD.forEach((name, forGood) -> {
            var entry = config.get(name);
            var wanted = forGood;
            if (!name.equals(TopicConfig.CLEANUP_POLICY_CONFIG)) {
                var isOwn = entry != null && entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
                wanted = isOwn ? entry.value() : declared.getOrDefault(name, forGood);
            }
            if (entry != null && !wanted.equals(entry.value())) {
                changes.add(new AlterConfigOp(new ConfigEntry(name, wanted), AlterConfigOp.OpType.SET));
            }
            if (!wanted.equals(forGood)) {
                limits.add(name + "=" + wanted);
            }
        });
        chosen.compute(topic.name(), (name, before) -> limits.isEmpty() ? null : String.join(", ", limits));
        return changes;
    }

    private void noteDenial(String name, ExecutionException refusal) {
        var problem = ("the retention of %s: its dead letters may expire. Set retention.ms=-1, retention.bytes=-1 and"
                        + " cleanup.policy=delete, or grant ALTER_CONFIGS, and grant DESCRIBE_CONFIGS (%s)")
                .formatted(name, refusal.getCause());
        if (denied.put(name, problem) == null) {
            LOG.atWarn().addKeyValue("topic", name).log("waiting for {}", problem);
        }
    }

    /// Describes the topics whose settings this user may not read or change.
    public List<String> waitingFor() {
        return List.copyOf(denied.values());
    }

    /// Returns the retentions that the user has chosen, by topic.
    public Map<String, String> chosen() {
        return new TreeMap<>(chosen);
    }
}
