package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs Debezium and the sink on two Connect workers while workers and brokers are killed. It takes minutes, so it runs
/// only with `-Dit.test=ConnectTrials`.
@ExtendWith(PlatformLifecycle.class)
class ConnectTrials {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String COPY = "connect-orders_events";

    private final Platform platform = Platform.separated();
    private final Ports ports = platform.directory().ports();
    private final Path data = platform.directory().folder("connect");

    @Test
    void nothingIsMissingOrTwice() throws Exception {
        Process second = startSecondWorker();
        try (var admin = Admin.create(platform.kafka());
                var _ = new SteadyOrders(platform)) {
            for (String broker : ports.brokers()) {
                awaitProgress(admin);
                platform.kill(broker);
                awaitProgress(admin);
                platform.kill(Ports.CONNECT);
                awaitProgress(admin);
                second.destroyForcibly().waitFor();
                second = startSecondWorker();
            }
        } finally {
            second.destroyForcibly();
        }

        var shipped = platform.rows("orders", "SELECT order_id || '.json' FROM order_history WHERE status = 'SHIPPED'");
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(3)).untilAsserted(() -> {
            assertThat(files()).containsExactlyInAnyOrderElementsOf(shipped);
            var records = TopicRecords.in(platform.kafka());
            var copied = byKey(records, COPY);
            byKey(records, "orders_events")
                    .forEach((key, relayed) -> assertThat(copied.remove(key)).isEqualTo(relayed));
            assertThat(copied).isEmpty();
        });
    }

    /// Waits until both the source and the sink have made progress.
    private void awaitProgress(Admin admin) {
        var partition = new TopicPartition(COPY, 0);
        Callable<Long> end = () -> admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
        for (Callable<Long> count : List.of(end, () -> (long) files().size())) {
            var waiting =
                    await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).ignoreExceptions();
            long before = waiting.until(count, _ -> true);
            waiting.until(count, now -> now > before + 5);
        }
    }

    private List<String> files() throws IOException {
        try (var files = Files.walk(data)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".json"))
                    .toList();
        }
    }

    /// Returns the partition, value and headers of the topic's records by key, in log order.
    private static Map<String, List<String>> byKey(List<ConsumerRecord<byte[], byte[]>> records, String topic) {
        return records.stream()
                .filter(record -> record.topic().equals(topic))
                .collect(Collectors.groupingBy(
                        record -> new String(record.key(), UTF_8),
                        Collectors.mapping(ConnectTrials::content, Collectors.toList())));
    }

    private static String content(ConsumerRecord<byte[], byte[]> record) {
        var headers = new TreeMap<String, String>();
        record.headers().forEach(header -> headers.put(header.key(), new String(header.value(), UTF_8)));
        return record.partition() + " " + new String(record.value(), UTF_8) + " " + headers;
    }

    private Process startSecondWorker() throws IOException {
        var worker = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-jar",
                System.getProperty("repository.root") + "/connect-worker/target/connect-worker.jar");
        worker.environment()
                .putAll(Map.of(
                        "SERVER_PORT",
                        String.valueOf(ports.of(Ports.CONNECT) + 1),
                        "HIGHWATER_BOOTSTRAP_SERVERS",
                        ports.effectiveBootstrapServers(),
                        "HIGHWATER_POSTGRES_PORT",
                        String.valueOf(ports.of(Ports.POSTGRES)),
                        "HIGHWATER_CONNECT_DATA_DIRECTORY",
                        data.toString(),
                        "HIGHWATER_CONNECT_SECRETS",
                        platform.directory()
                                .secrets()
                                .folder()
                                .resolve(Ports.CONNECT)
                                .toString()));
        return worker.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        platform.directory().log("second-worker").toFile()))
                .start();
    }
}
