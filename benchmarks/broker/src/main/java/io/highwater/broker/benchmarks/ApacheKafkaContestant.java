package io.highwater.broker.benchmarks;

import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Apache Kafka in combined mode, with default settings and its start script's heap size and garbage collector.
final class ApacheKafkaContestant implements Contestant {
    /// JVM options of `kafka-server-start.sh`.
    static final List<String> START_SCRIPT = List.of(
            "-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20", "-XX:InitiatingHeapOccupancyPercent=35");

    private final Map<String, String> settings;
    private @Nullable ApacheKafka prepared;

    ApacheKafkaContestant() {
        this(Map.of());
    }

    ApacheKafkaContestant(Map<String, String> settings) {
        this.settings = settings;
    }

    @Override
    public String name() {
        return "apache-kafka";
    }

    @Override
    public void prepare(Path directory, int port) throws IOException, InterruptedException {
        var node = ApacheKafkaSettings.in(directory)
                .withFirstPort(port)
                .withJvmArguments(START_SCRIPT.toArray(String[]::new));
        settings.forEach(node::withProperty);
        prepared = ApacheKafka.prepare(node);
    }

    @Override
    public ProcessBuilder command(Path directory, int port) {
        return Objects.requireNonNull(prepared, "not prepared").node(1).command();
    }
}
