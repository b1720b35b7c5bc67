package io.highwater.broker.benchmarks;

import io.highwater.testing.kafka.PublishedJars;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Result of Apache Kafka's `kafka-producer-perf-test` with 1 KiB records, acks=all and no throttling.
///
/// @param megabytesPerSecond throughput of the record payload
/// @param p50Ms median acknowledgement latency, mostly spent in the producer's queue
record FullSpeed(double megabytesPerSecond, double p50Ms, double p99Ms) {
    static final int RECORD_BYTES = 1_024;
    private static final Pattern RESULT = Pattern.compile(
            "records sent, ([\\d.]+) records/sec \\(([\\d.]+) MB/sec\\).*?(\\d+) ms 50th.*?(\\d+) ms 99th");

    /// @param directory folder for the tool's output file
    static FullSpeed of(String bootstrapServers, String topic, int records, Path directory)
            throws IOException, InterruptedException {
        String printed = PublishedJars.run(
                directory.resolve("performance.out"),
                List.of("-Xmx512m", "-XX:+UseG1GC"),
                "org.apache.kafka.tools.ProducerPerformance",
                "--topic",
                topic,
                "--num-records",
                String.valueOf(records),
                "--record-size",
                String.valueOf(RECORD_BYTES),
                "--throughput",
                "-1",
                "--bootstrap-server",
                bootstrapServers,
                "--command-property",
                "acks=all");
        String last = printed.lines()
                .filter(line -> line.contains("99th"))
                .reduce((a, b) -> b)
                .orElse(printed);
        Matcher result = RESULT.matcher(last);
        if (!result.find()) {
            throw new IOException("no result in: " + printed);
        }
        return new FullSpeed(
                Double.parseDouble(result.group(1)) * RECORD_BYTES / 1e6,
                Double.parseDouble(result.group(3)),
                Double.parseDouble(result.group(4)));
    }
}
