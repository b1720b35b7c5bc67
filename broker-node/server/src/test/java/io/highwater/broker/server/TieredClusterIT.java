package io.highwater.broker.server;

import static io.highwater.broker.server.TieredTopic.numbers;
import static io.highwater.broker.server.TieredTopic.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.store.Minio;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests tiered storage on MinIO with new replicas and with an unusable store.
@Tag("full")
class TieredClusterIT {
    @AutoClose
    private static Minio minio;

    @TempDir
    Path directory;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        minio = new Minio(directory);
    }

    private Map<String, String> settings() {
        var settings = new HashMap<>(TieredTopic.NODE);
        settings.put("highwater.remote.s3.endpoint", minio.endpoint().toString());
        settings.put("highwater.remote.s3.bucket", Minio.BUCKET);
        settings.put("highwater.remote.s3.prefix", directory.getFileName().toString());
        settings.put("highwater.remote.s3.access.key.id", Minio.KEY);
        settings.put("highwater.remote.s3.secret.access.key", Minio.SECRET);
        return settings;
    }

    @Test
    void aNewReplicaCopiesOnlyTheTailAndServesEverything() throws Exception {
        try (var cluster = new RunningCluster(directory, 3, settings());
                var topic = new TieredTopic(cluster.bootstrapServers(), "events").create(1)) {
            topic.set("remote.storage.enable=true");
            topic.write(450);
            soon().until(() -> topic.offset(OffsetSpec.latestTiered()) > 350);

            topic.admin
                    .alterPartitionReassignments(
                            Map.of(topic.partition, Optional.of(new NewPartitionReassignment(List.of(2)))))
                    .all()
                    .get();
            soon().until(() -> topic.offset(OffsetSpec.earliestLocal()) > 350);
            cluster.stop(2);
            cluster.startAll();
            topic.write(150);

            soon().until(() -> topic.offset(OffsetSpec.latestTiered()) > 450);
            assertThat(topic.read(0)).isEqualTo(numbers(0, 600));
        }
    }

    @Test
    void writesGoOnWhileTheStoreIsDown() throws Exception {
        try (var broker = new RunningBroker(directory, settings());
                var topic = new TieredTopic(broker.broker().bootstrapServers(), "events").create(1)) {
            topic.write(150);
            topic.tier();
            minio.close();
            try {
                topic.write(150);
                soon().until(() -> page(broker, "health").contains("tiering of events-0"));
                assertThat(page(broker, "metrics")).containsPattern("highwater_remote_copy_lag_bytes\\S+ \\d{7}");
                assertThat(topic.read(150)).isEqualTo(numbers(150, 300));
            } finally {
                minio.start();
            }
            topic.awaitCold();
            assertThat(topic.read(0)).isEqualTo(numbers(0, 300));
            soon().until(() -> !page(broker, "health").contains("stalled"));
        }
    }

    @Test
    void aDiskThatFilledWhileTheStoreWasDownGetsRoomAgain() throws Exception {
        var disk = new SmallDisk(directory, 16 << 20);
        try (var broker = new RunningBroker(directory.resolve("data"), settings(), disk.measurable());
                var topic = new TieredTopic(broker.broker().bootstrapServers(), "events").create(1)) {
            minio.close();
            try {
                topic.set("remote.storage.enable=true", "local.retention.bytes=100000");
                topic.write(450);
                Files.write(directory.resolve("ballast"), new byte[disk.room()]);
            } finally {
                minio.start();
            }
            soon().until(() -> disk.room() > 3_000_000);
            assertThat(topic.read(300)).isEqualTo(numbers(300, 450));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"access.key.id", "secret.access.key", "bucket"})
    void healthNamesTheWrongSetting(String name) {
        Map<String, String> settings = settings();
        settings.put("highwater.remote.s3." + name, "wrong");
        try (var broker = new RunningBroker(directory, settings)) {
            soon().untilAsserted(() -> assertThat(page(broker, "health"))
                    .contains("correct highwater.remote.s3." + name)
                    .doesNotContain(Minio.KEY, Minio.SECRET));
        }
    }

    @Test
    void aSecondClusterIsKeptOutAndAnotherPrefixIsNoEmptyHistory() throws Exception {
        Map<String, String> settings = settings();
        settings.put("listeners", "PLAINTEXT://127.0.0.1:" + ReservedPorts.take());
        try (var broker = new RunningBroker(directory.resolve("first"), settings);
                var topic = new TieredTopic(broker.broker().bootstrapServers(), "events").create(1)) {
            topic.write(50);
            topic.tier();
            try (var second = new RunningBroker(directory.resolve("second"), settings())) {
                soon().until(() -> page(second, "health").contains("belongs to another cluster"));
            }

            settings.put("highwater.remote.s3.prefix", "mistyped");
            broker.restart();
            soon().until(() ->
                    page(broker, "health").contains("offsets 0 to 49 are neither on this disk nor in the store"));

            settings.put("remote.log.storage.system.enable", "false");
            broker.restart();
            soon().until(() -> page(broker, "health").contains("remote.log.storage.system.enable=true"));

            settings.putAll(settings());
            broker.restart();
            assertThat(topic.read(0)).isEqualTo(numbers(0, 50));
        }
    }

    private static String page(RunningBroker broker, String name) throws IOException, InterruptedException {
        URI uri = URI.create(
                "http://127.0.0.1:%s/%s".formatted(broker.broker().httpPort().orElseThrow(), name));
        try (var client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
