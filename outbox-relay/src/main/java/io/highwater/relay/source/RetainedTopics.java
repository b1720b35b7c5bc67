package io.highwater.relay.source;

import static org.apache.kafka.common.config.TopicConfig.RETENTION_MS_CONFIG;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates and configures topics whose records must not expire, because they await an operator.
public final class RetainedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(RetainedTopics.class);
    private static final String FOR_EVER = "-1";

    private RetainedTopics() {}

    /// Creates a one-partition topic unless it exists, with unlimited retention if the cluster allows that.
    public static void create(Admin admin, String topic) throws ExecutionException, InterruptedException {
        try {
            create(admin, topic, 1, Map.of(RETENTION_MS_CONFIG, FOR_EVER));
        } catch (ExecutionException failed) {
            if (!isAboutSettings(failed.getCause())) {
                throw failed;
            }
            create(admin, topic, 1, Map.of());
        }
    }

    /// Creates a topic with these settings, unless it exists.
    public static void create(Admin admin, String topic, int partitions, Map<String, String> configuration)
            throws ExecutionException, InterruptedException {
        try {
            admin.createTopics(List.of(
                            new NewTopic(topic, Optional.of(partitions), Optional.empty()).configs(configuration)))
                    .all()
                    .get();
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof TopicExistsException)) {
                throw failed;
            }
        }
    }

    /// Whether the cluster rejected a topic because of its configuration.
    public static boolean isAboutSettings(@Nullable Throwable failure) {
        return failure instanceof PolicyViolationException
                || failure instanceof InvalidConfigurationException
                || failure instanceof InvalidRequestException;
    }

    /// Sets unlimited retention on a topic that has no `retention.ms` override. Only logs a rejection.
    ///
    /// @throws ExecutionException if the failure is retriable
    public static void keep(Admin admin, String topic) throws ExecutionException, InterruptedException {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            var configs = admin.describeConfigs(List.of(resource)).all().get();
            var hasOwn = configs.values().stream()
                    .map(config -> config.get(RETENTION_MS_CONFIG))
                    .anyMatch(
                            entry -> entry != null && entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
            if (!hasOwn) {
                var change =
                        new AlterConfigOp(new ConfigEntry(RETENTION_MS_CONFIG, FOR_EVER), AlterConfigOp.OpType.SET);
                admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                        .all()
                        .get();
            }
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RetriableException) {
                throw failed;
            }
            LOG.atWarn()
                    .addKeyValue("topic", topic)
                    .addKeyValue("error", failed.getCause())
                    .log(
                            "the records of {} may expire before an operator sees them; set retention.ms=-1 on"
                                    + " it: {}",
                            topic,
                            String.valueOf(failed.getCause()));
        }
    }
}
