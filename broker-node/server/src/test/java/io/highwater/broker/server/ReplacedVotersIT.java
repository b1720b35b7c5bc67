package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.testing.ports.ReservedPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a node that restarts after the voters have changed, so that its log lacks the leader's address.
@Tag("full")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReplacedVotersIT {
    private final List<Integer> ports = ReservedPorts.take(4);

    @TempDir
    private Path folder;

    @Test
    void aFormerVoterHearsOfTheLeaderFromAnotherFormerVoter() {
        try (var cluster = new RunningCluster(folder, 3, Map.of());
                Admin admin = cluster.admin(1)) {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> quorum(admin).voters().stream()
                            .noneMatch(voter -> voter.replicaDirectoryId().equals(Uuid.ZERO_UUID)));
            cluster.stop(3);
            try (var _ = start(4, cluster.port(1))) {
                handOver(admin, 4, List.of(3, 2, 1));

                cluster.startAll();

                assertThat(cluster.node(3).role()).contains("voters: 4;", "node 4 leads");
            }
        }
    }

    /// A single-voter set is not in the log before its first change, so the observer restarts once without any
    /// voters and once with outdated ones.
    @Test
    void anObserverWhoseVotersAreAllGoneAsksTheBrokersThatItKnew() {
        try (var first = start(1, Map.of());
                var second = start(2, port(1));
                var last = start(4, port(1));
                Admin admin = Admin.create(Map.of("bootstrap.servers", last.bootstrapServers()))) {
            start(3, port(1)).close();

            handOver(admin, 2, List.of(1));
            first.close();
            try (var returned = start(3, port(1))) {
                assertThat(returned.role()).contains("voters: 2;", "node 2 leads");
            }

            handOver(admin, 4, List.of(2));
            second.close();
            try (var returned = start(3, port(1))) {
                assertThat(returned.role()).contains("voters: 4;", "node 4 leads");
            }
        }
    }

    private void handOver(Admin admin, int successor, List<Integer> voters) {
        var address = Set.of(new RaftVoterEndpoint("PLAINTEXT", "127.0.0.1", port(successor)));
        until(
                admin,
                successor,
                true,
                directory -> admin.addRaftVoter(successor, directory, address).all());
        voters.forEach(id -> until(
                admin,
                id,
                false,
                directory -> admin.removeRaftVoter(id, directory).all()));
    }

    /// Retries a voter change, because the quorum accepts one at a time and none during an election.
    private static void until(Admin admin, int id, boolean isVoter, Function<Uuid, KafkaFuture<Void>> change) {
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
            QuorumInfo quorum = quorum(admin);
            if (quorum.voters().stream().anyMatch(voter -> voter.replicaId() == id) != isVoter) {
                change.apply(directoryOf(id, quorum)).get();
            }
            return true;
        });
    }

    private static Uuid directoryOf(int id, QuorumInfo quorum) {
        return Stream.concat(quorum.voters().stream(), quorum.observers().stream())
                .filter(replica -> replica.replicaId() == id)
                .findFirst()
                .orElseThrow()
                .replicaDirectoryId();
    }

    private static QuorumInfo quorum(Admin admin) throws ExecutionException, InterruptedException {
        return admin.describeMetadataQuorum().quorumInfo().get();
    }

    private Broker start(int id, int bootstrapPort) {
        return start(id, Map.of("controller.quorum.bootstrap.servers", "127.0.0.1:" + bootstrapPort));
    }

    private Broker start(int id, Map<String, String> quorum) {
        var settings = new HashMap<>(quorum);
        settings.put("node.id", Integer.toString(id));
        settings.put("listeners", "PLAINTEXT://127.0.0.1:" + port(id));
        settings.put("log.dirs", folder.resolve("node-" + id).toString());
        settings.put("highwater.http.port", "-1");
        return Broker.start(BrokerConfig.of(settings));
    }

    private int port(int id) {
        return ports.get(id - 1);
    }
}
