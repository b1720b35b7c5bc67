package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a cluster of three voters.
@Tag("full")
class ClusterIT {
    @TempDir
    private static Path directory;

    private static RunningCluster cluster;

    /// Folder for the nodes that a single test starts.
    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        cluster = new RunningCluster(directory, 3, Map.of("metadata.log.max.record.bytes.between.snapshots", "2000"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void startWhatWasStopped() {
        cluster.startAll();
    }

    @Test
    void everyNodeTakesEveryRequestAndKnowsWhatWasDecided() throws ExecutionException, InterruptedException {
        for (int id = 1; id <= 3; id++) {
            try (Admin admin = cluster.admin(id)) {
                assertThat(admin.describeCluster().nodes().get())
                        .extracting(Node::id)
                        .containsExactlyInAnyOrder(1, 2, 3);
                admin.createTopics(List.of(new NewTopic("by-" + id, 3, (short) 1)))
                        .all()
                        .get();
                awaitTopics(admin, "by-" + id);
            }
        }
    }

    @Test
    void decisionsGoOnWhenTheActiveControllerLeaves() throws ExecutionException, InterruptedException {
        int leader = leader(1);
        int other = leader % 3 + 1;
        create(other, "before");

        cluster.stop(leader);

        create(other, "after");
        assertThat(leader(other)).isNotEqualTo(leader);
        cluster.start(List.of(leader));
        try (Admin admin = cluster.admin(leader)) {
            awaitTopics(admin, "before", "after");
        }
    }

    @Test
    void aNodeThatWasAwayForLongCatchesUpBySnapshot() throws ExecutionException, InterruptedException {
        int away = leader(1) % 3 + 1;
        int asked = away % 3 + 1;
        cluster.stop(away);

        create(asked, names("meanwhile-", 40));
        cluster.start(List.of(away));

        try (Admin admin = cluster.admin(away)) {
            awaitTopics(admin, "meanwhile-0", "meanwhile-39");
        }
        cluster.close();
        assertThat(snapshots(1)).hasSize(1);
        cluster.startAll();
        try (Admin admin = cluster.admin(2)) {
            awaitTopics(admin, "meanwhile-0", "meanwhile-39");
        }
    }

    /// The other nodes' logs have dropped the epochs that the stopped node has.
    @Test
    void aNodeThatStoppedBeforeTheOthersTookASnapshotCatchesUpWhenAllStartTogether()
            throws ExecutionException, InterruptedException {
        create(1, names("early-", 20));
        cluster.stop(2);
        cluster.stop(leader(1));
        cluster.close();
        cluster.start(List.of(1, 3));
        create(1, names("late-", 40));
        cluster.close();

        cluster.startAll();

        try (Admin admin = cluster.admin(2)) {
            awaitTopics(admin, "early-0", "late-39");
        }
    }

    private static String[] names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toArray(String[]::new);
    }

    private static List<String> snapshots(int node) {
        String[] files = directory
                .resolve("node-" + node)
                .resolve("__cluster_metadata-0")
                .toFile()
                .list((_, name) -> name.endsWith(".checkpoint"));
        return files == null ? List.of() : List.of(files);
    }

    @Test
    void aNodeJoinsASingleOneAndBecomesAVoterAndLeaves() throws ExecutionException, InterruptedException {
        List<Integer> ports = ReservedPorts.take(2);
        try (var first = Broker.start(node(1, ports, Map.of()));
                var second = Broker.start(
                        node(2, ports, Map.of("controller.quorum.bootstrap.servers", "127.0.0.1:" + ports.get(0))));
                Admin admin = Admin.create(Map.of("bootstrap.servers", first.bootstrapServers()))) {
            assertThat(second.clusterId()).isEqualTo(first.clusterId());
            QuorumInfo before = admin.describeMetadataQuorum().quorumInfo().get();
            assertThat(before.voters()).extracting(ReplicaState::replicaId).containsExactly(1);
            assertThat(before.observers()).extracting(ReplicaState::replicaId).containsExactly(2);
            Uuid directoryId = before.observers().getFirst().replicaDirectoryId();

            admin.addRaftVoter(2, directoryId, Set.of(new RaftVoterEndpoint("PLAINTEXT", "127.0.0.1", ports.get(1))))
                    .all()
                    .get();

            assertThat(admin.describeMetadataQuorum().quorumInfo().get().voters())
                    .extracting(ReplicaState::replicaId)
                    .containsExactly(1, 2);
            admin.createTopics(List.of(new NewTopic("agreed", 1, (short) 1)))
                    .all()
                    .get();

            admin.removeRaftVoter(2, directoryId).all().get();

            assertThat(admin.describeMetadataQuorum().quorumInfo().get().voters())
                    .extracting(ReplicaState::replicaId)
                    .containsExactly(1);
        }
    }

    /// Without the new address, no candidate could request this voter's vote, and a joining node would look for the
    /// leader at the old address.
    @Test
    void aVoterThatHasMovedSaysWhereItIs() throws ExecutionException, InterruptedException {
        List<Integer> ports = ReservedPorts.take(3);
        Broker.start(node(1, List.of(ports.getLast()), Map.of())).close();
        try (var first = Broker.start(node(1, ports, Map.of()));
                var _ = Broker.start(
                        node(2, ports, Map.of("controller.quorum.bootstrap.servers", "127.0.0.1:" + ports.get(0))));
                Admin admin = Admin.create(Map.of("bootstrap.servers", first.bootstrapServers()))) {
            ReplicaState second = admin.describeMetadataQuorum()
                    .quorumInfo()
                    .get()
                    .observers()
                    .getFirst();
            var former = new RaftVoterEndpoint("PLAINTEXT", "127.0.0.1", ports.getLast());

            admin.addRaftVoter(2, second.replicaDirectoryId(), Set.of(former))
                    .all()
                    .get();

            await().atMost(Duration.ofSeconds(30)).until(() -> places(admin).equals(ports.subList(0, 2)));
        }
    }

    private static List<Integer> places(Admin admin) throws ExecutionException, InterruptedException {
        return admin.describeMetadataQuorum().quorumInfo().get().nodes().values().stream()
                .sorted(Comparator.comparingInt(QuorumInfo.Node::nodeId))
                .map(node -> node.endpoints().getFirst().port())
                .toList();
    }

    @Test
    void aNodeThatLostItsMetadataGetsItsVoteBack() throws ExecutionException, InterruptedException, IOException {
        try (Admin admin = cluster.admin(1)) {
            // The directory ids are written to the metadata log once all voters have been online together.
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> voters(admin).stream().noneMatch(voter -> voter.equals(Uuid.ZERO_UUID)));
            Uuid former = directoryOf(admin, 3);
            cluster.stop(3);
            delete(directory.resolve("node-3/__cluster_metadata-0"));

            cluster.start(List.of(3));

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(directoryOf(admin, 3)).isNotIn(former, Uuid.ONE_UUID));
        }
    }

    private static List<Uuid> voters(Admin admin) throws ExecutionException, InterruptedException {
        return admin.describeMetadataQuorum().quorumInfo().get().voters().stream()
                .map(ReplicaState::replicaDirectoryId)
                .toList();
    }

    private static Uuid directoryOf(Admin admin, int voter) throws ExecutionException, InterruptedException {
        return admin.describeMetadataQuorum().quorumInfo().get().voters().stream()
                .filter(replica -> replica.replicaId() == voter)
                .map(ReplicaState::replicaDirectoryId)
                .findFirst()
                .orElseThrow();
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }

    @Test
    void controllersOnNodesOfTheirOwnServeBrokersAndTools() throws ExecutionException, InterruptedException {
        List<Integer> ports = ReservedPorts.take(1);
        String voters = "1@127.0.0.1:" + ports.getFirst();
        var controller = Map.of(
                "process.roles",
                "controller",
                "listeners",
                "CONTROLLER://127.0.0.1:" + ports.getFirst(),
                "controller.listener.names",
                "CONTROLLER",
                "controller.quorum.voters",
                voters);
        var broker = Map.of(
                "process.roles", "broker",
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", voters);
        try (var first = Broker.start(node(1, List.of(0, 0), controller));
                var second = Broker.start(node(2, List.of(0, 0), broker));
                Admin clients = Admin.create(Map.of("bootstrap.servers", second.bootstrapServers()));
                Admin tools = Admin.create(Map.of("bootstrap.controllers", "127.0.0.1:" + ports.getFirst()))) {
            assertThat(first.role()).contains("controller; voters: 1; node 1 leads");
            clients.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get();

            assertThat(clients.describeCluster().nodes().get())
                    .extracting(Node::id)
                    .containsExactly(2);
            assertThat(tools.describeMetadataQuorum().quorumInfo().get().observers())
                    .extracting(ReplicaState::replicaId)
                    .containsExactly(2);
        }
    }

    @Test
    void aNodeThatRunsOnceAsAControllerLeavesItsPartitionsToTheNextStart() throws Exception {
        try (Admin admin = cluster.admin(3)) {
            admin.createTopics(List.of(new NewTopic("kept", Map.of(0, List.of(3)))))
                    .all()
                    .get();
        }
        Path partition = directory.resolve("node-3/kept-0");
        await().atMost(Duration.ofSeconds(30)).until(() -> Files.exists(partition));
        cluster.stop(3);
        // Simulate a crash.
        Path cleanShutdown = partition.resolveSibling(".kafka_cleanshutdown");
        Files.delete(cleanShutdown);

        var settings = cluster.settings(3);
        settings.put("process.roles", "controller");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("listeners", "CONTROLLER://127.0.0.1:" + cluster.port(3));
        Broker.start(BrokerConfig.of(settings)).close();

        assertThat(partition).exists();
        assertThat(cleanShutdown).doesNotExist();
    }

    private BrokerConfig node(int id, List<Integer> ports, Map<String, String> more) {
        var settings = new HashMap<>(Map.of(
                "node.id",
                Integer.toString(id),
                "listeners",
                "PLAINTEXT://127.0.0.1:" + ports.get(id - 1),
                "log.dirs",
                folder.resolve("node-" + id).toString(),
                "highwater.http.port",
                "-1"));
        settings.putAll(more);
        return BrokerConfig.of(settings);
    }

    /// Waits for the topics, because the client may query a node whose metadata lags behind the controller.
    private static void awaitTopics(Admin admin, String... names) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(admin.listTopics().names().get()).contains(names));
    }

    private static int leader(int asked) throws ExecutionException, InterruptedException {
        try (Admin admin = cluster.admin(asked)) {
            return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        }
    }

    /// Creates the topics one at a time, through the given node.
    private static void create(int asked, String... topics) throws ExecutionException, InterruptedException {
        try (Admin admin = cluster.admin(asked)) {
            for (String topic : topics) {
                admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                        .all()
                        .get();
            }
        }
    }
}
