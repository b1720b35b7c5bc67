package io.highwater.runner.command;

import io.highwater.runner.directory.RunDirectory;

/// Which Kafka cluster a platform uses.
final class KafkaClusterOptions {
    /// The name that the bundled brokers share in docker compose and Kubernetes.
    static final String OF_CONTAINERS = "broker:9092";

    private static final String VARIABLE = "HIGHWATER_BOOTSTRAP_SERVERS";

    private KafkaClusterOptions() {}

    /// What the command line says, else the environment; "" where neither does.
    static String of(String option) {
        return option.isEmpty() ? System.getenv().getOrDefault(VARIABLE, "") : option;
    }

    /// As above, else the cluster that the platform was moved to; "" for the bundled brokers.
    static String of(String option, RunDirectory directory) {
        String given = of(option);
        return given.isEmpty() ? directory.home() : given;
    }
}
