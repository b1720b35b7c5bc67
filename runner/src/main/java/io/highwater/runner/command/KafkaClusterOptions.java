package io.highwater.runner.command;

import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Ports;
import java.util.Map;

/// Resolves the Kafka cluster that a platform uses.
public final class KafkaClusterOptions {
    /// The shared address of the bundled brokers in Docker Compose and Kubernetes.
    static final String OF_CONTAINERS = "broker:9092";

    private static final String VARIABLE = "HIGHWATER_BOOTSTRAP_SERVERS";

    private KafkaClusterOptions() {}

    /// Returns the bootstrap servers from the option, else from the environment, else an empty string.
    public static String of(String option) {
        return option.isEmpty() ? System.getenv().getOrDefault(VARIABLE, "") : option;
    }

    /// Like [#of(String)], but falls back to the target of an earlier move; empty for the bundled brokers.
    static String of(String option, RunDirectory directory) {
        String given = of(option);
        return given.isEmpty() ? directory.home() : given;
    }

    /// Returns the client properties for the cluster in `ports`. In containers, the bundled brokers are addressed
    /// like an external cluster, but require the platform's own credentials.
    public static Map<String, Object> client(RunDirectory directory, Ports ports) {
        var client = directory.kafkaClient(ports);
        if (ports.effectiveBootstrapServers().equals(OF_CONTAINERS)) {
            client.putAll(directory.secrets().kafkaLogin());
        }
        return client;
    }
}
