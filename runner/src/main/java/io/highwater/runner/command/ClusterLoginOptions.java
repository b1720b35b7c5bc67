package io.highwater.runner.command;

import io.highwater.kafka.internal.AccessSettings;
import io.highwater.runner.PlatformException;
import java.util.Map;

/// Resolves the client properties for authenticating to a Kafka cluster.
final class ClusterLoginOptions {
    static final String DESCRIPTION =
            "A file with the client properties for it; HIGHWATER_KAFKA_* in the environment by default.";

    private ClusterLoginOptions() {}

    /// Reads the client properties from the file, or from the environment if `file` is empty.
    static Map<String, String> of(String file) {
        try {
            return file.isEmpty()
                    ? AccessSettings.ofEnvironment(System.getenv())
                    : AccessSettings.clientProperties(Map.of("properties.file", file));
        } catch (IllegalArgumentException e) {
            throw new PlatformException(String.valueOf(e.getMessage()), e);
        }
    }
}
