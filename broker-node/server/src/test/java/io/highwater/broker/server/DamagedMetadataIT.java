package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.server.config.BrokerConfig;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests corruption of the metadata log on disk, which must not be mistaken for a torn tail after a crash.
@Tag("full")
class DamagedMetadataIT {
    private static final String LOG = "__cluster_metadata-0/00000000000000000000.log";

    @TempDir
    private Path directory;

    @Test
    void aVoterWhoseMetadataIsDamagedVotesAgainWithAnotherDirectory()
            throws ExecutionException, InterruptedException, IOException {
        try (var cluster = new RunningCluster(directory, 3, Map.of());
                Admin admin = cluster.admin(1)) {
            // The directory ids are written to the metadata log once all voters have been online together.
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> voters(admin).stream()
                            .noneMatch(voter -> voter.replicaDirectoryId().equals(Uuid.ZERO_UUID)));
            create(admin, "first");
            create(admin, "second");
            var former =
                    voters(admin).stream().map(ReplicaState::replicaDirectoryId).toList();
            cluster.stop(3);
            damage(directory.resolve("node-3"), "second");
            Files.delete(directory.resolve("node-3/.kafka_cleanshutdown"));

            cluster.start(List.of(3));

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(voters(admin))
                            .filteredOn(voter -> voter.replicaId() == 3)
                            .singleElement()
                            .extracting(ReplicaState::replicaDirectoryId)
                            .isNotIn(former)
                            .isNotEqualTo(Uuid.ONE_UUID));
            try (Admin damaged = cluster.admin(3)) {
                assertThat(damaged.listTopics().names().get()).contains("first", "second");
            }
        }
    }

    private static List<ReplicaState> voters(Admin admin) throws ExecutionException, InterruptedException {
        return admin.describeMetadataQuorum().quorumInfo().get().voters();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLoneNodeWithDamagedMetadataStartsOnlyWhenToldTo(boolean wasStoppedWell)
            throws ExecutionException, InterruptedException, IOException {
        var config = BrokerConfig.of(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "log.dirs", directory.toString(),
                "highwater.http.port", "-1"));
        try (var broker = Broker.start(config);
                var admin = admin(broker)) {
            create(admin, "first");
            create(admin, "second");
        }
        damage(directory, "second");
        if (!wasStoppedWell) {
            Files.delete(directory.resolve(".kafka_cleanshutdown"));
        }

        Path proof = directory.resolve("__cluster_metadata-0/flushed-end");
        assertThatThrownBy(() -> Broker.start(config))
                .hasMessageContaining("is damaged")
                .hasMessageContaining("delete " + proof);
        Files.delete(proof);

        try (var broker = Broker.start(config);
                var admin = admin(broker)) {
            assertThat(admin.listTopics().names().get()).contains("first").doesNotContain("second");
        }
    }

    private static Admin admin(Broker broker) {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    private static void create(Admin admin, String topic) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    }

    /// Flips one bit of a topic's name in the metadata log.
    private static void damage(Path node, String topic) throws IOException {
        Path log = node.resolve(LOG);
        int position = new String(Files.readAllBytes(log), ISO_8859_1).indexOf(topic);
        assertThat(position).isPositive();
        try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(position);
            file.write(topic.charAt(0) ^ 1);
        }
    }
}
