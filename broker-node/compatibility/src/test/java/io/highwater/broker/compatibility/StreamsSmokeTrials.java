package io.highwater.broker.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.streams.tests.SmokeTestDriver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Runs the published Kafka Streams smoke test with `exactly_once_v2` on three nodes, while clients and nodes are
/// killed alternately. It takes minutes, so it runs only with `-Dit.test=StreamsSmokeTrials`.
class StreamsSmokeTrials {
    private static final int KEYS = 20;
    private static final int RECORDS_PER_KEY = 1_000;
    private static final Duration INPUT = Duration.ofSeconds(Integer.getInteger("smoke.seconds", 150));
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<Process> clients = new ArrayList<>();
    private List<BrokerProcess> nodes = List.of();
    private String servers;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AfterEach
    void stop() throws InterruptedException {
        for (Process client : clients) {
            client.destroyForcibly().waitFor();
        }
        for (BrokerProcess node : nodes) {
            node.kill();
        }
    }

    @Test
    void theDriverVerifiesEveryResult() throws Exception {
        // The driver closes its windows with records whose timestamps are two days in the future.
        nodes = BrokerProcess.startCluster(
                directory,
                3,
                Map.of(
                        "default.replication.factor",
                        "3",
                        "min.insync.replicas",
                        "2",
                        "log.message.timestamp.after.max.ms",
                        "" + Duration.ofDays(3).toMillis()));
        servers = nodes.stream().map(BrokerProcess::bootstrapServers).collect(Collectors.joining(","));
        try (var admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            await().atMost(TIMEOUT)
                    .until(() -> admin.describeCluster().nodes().get().size() == 3);
            admin.createTopics(Stream.of(SmokeTestDriver.topics())
                            .map(topic -> new NewTopic(topic, 3, (short) 3))
                            .toList())
                    .all()
                    .get();
            startClient();
            startClient();
            var input = CompletableFuture.supplyAsync(
                    () -> SmokeTestDriver.generate(servers, KEYS, RECORDS_PER_KEY, INPUT));
            int kills = 0;
            while (makesProgress(admin, input)) {
                BrokerProcess node = nodes.get(kills % nodes.size());
                node.kill();
                makesProgress(admin, input);
                node.restart();
                clients.get(kills++).destroyForcibly().waitFor();
                startClient();
            }
            System.out.printf("killed %s nodes and as many clients%n", kills);

            var result = SmokeTestDriver.verify(servers, input.get(), RECORDS_PER_KEY, true);
            assertThat(result.passed())
                    .as("%s; logs are in %s", result.result(), directory)
                    .isTrue();
            assertThat(kills).isPositive();
            assertThat(Files.readString(directory.resolve("clients.log")).lines())
                    .noneMatch(line -> line.contains("FATAL"));
        }
    }

    /// Waits until every input partition has a new committed offset. Returns false if the input has ended.
    private static boolean makesProgress(Admin admin, CompletableFuture<?> input) throws Exception {
        var before = positions(admin);
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
            var now = positions(admin);
            return input.isDone() || (!now.isEmpty() && Collections.disjoint(before, now));
        });
        return !input.isDone();
    }

    private static List<String> positions(Admin admin) throws Exception {
        return admin.listConsumerGroupOffsets("SmokeTest").partitionsToOffsetAndMetadata().get().entrySet().stream()
                .filter(position -> position.getKey().topic().equals("data"))
                .map(position -> position.getKey() + "@" + position.getValue().offset())
                .toList();
    }

    private void startClient() throws IOException {
        Path settings = Files.writeString(
                directory.resolve("client-%s.properties".formatted(clients.size())), """
                    bootstrap.servers=%s
                    processing.guarantee=exactly_once_v2
                    session.timeout.ms=10000
                    commit.interval.ms=1000
                    """.formatted(servers));
        clients.add(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx256m",
                        "-Djava.io.tmpdir=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        "org.apache.kafka.streams.tests.StreamsSmokeTest",
                        settings.toString(),
                        "process")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("clients.log").toFile()))
                .start());
    }
}
