package io.highwater.broker.server.config;

import io.highwater.broker.settings.Settings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Reads settings as the `apache/kafka` Docker image does, from a mounted file and from environment variables:
/// `KAFKA_NUM_PARTITIONS` is `num.partitions`, `__` is an underscore, and `___` is a dash.
public final class KafkaVariables {
    /// Path at which a container may mount its own `server.properties`.
    public static final Path MOUNTED_FILE = Path.of("/mnt/shared/config/server.properties");

    private static final String PREFIX = "KAFKA_";

    /// Variables that configure Apache Kafka's JVM and logging, and are not broker settings.
    private static final Set<String> NO_SETTINGS = Set.of(
            "KAFKA_VERSION",
            "KAFKA_HEAP_OPTS",
            "KAFKA_LOG4J_OPTS",
            "KAFKA_OPTS",
            "KAFKA_JMX_OPTS",
            "KAFKA_JVM_PERFORMANCE_OPTS",
            "KAFKA_GC_LOG_OPTS",
            "KAFKA_LOG4J_ROOT_LOGLEVEL",
            "KAFKA_LOG4J_LOGGERS",
            "KAFKA_TOOLS_LOG4J_LOGLEVEL",
            "KAFKA_JMX_HOSTNAME");

    private KafkaVariables() {}

    /// Returns the settings in the environment, by key. `CLUSTER_ID` sets the cluster id for empty log directories.
    public static Map<String, String> settings(Map<String, String> environment) {
        var settings = new HashMap<String, String>();
        environment.forEach((name, value) -> {
            if (name.startsWith(PREFIX) && !NO_SETTINGS.contains(name)) {
                settings.put(key(name.substring(PREFIX.length())), value);
            }
        });
        String cluster = environment.getOrDefault("CLUSTER_ID", "");
        if (!cluster.isBlank()) {
            settings.put(Settings.CLUSTER_ID.name(), cluster);
        }
        return settings;
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT)
                .replace("___", "-")
                .replace("__", "\0")
                .replace('_', '.')
                .replace('\0', '_');
    }

    /// Derives `listeners` from `advertised.listeners` if it is not set, as the `apache/kafka` image does. Without
    /// either, binds every address, because a published port does not reach a container's loopback.
    public static void bindForContainer(Map<String, String> settings) {
        String advertised = settings.getOrDefault(Settings.ADVERTISED_LISTENERS.name(), "");
        if (settings.getOrDefault(Settings.LISTENERS.name(), "").isBlank()) {
            settings.put(
                    Settings.LISTENERS.name(),
                    advertised.isBlank() ? BrokerConfig.EVERY_ADDRESS : advertised.replaceAll("://[^,]*:", "://:"));
        }
    }
}
