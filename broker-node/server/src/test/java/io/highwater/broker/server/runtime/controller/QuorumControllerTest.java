package io.highwater.broker.server.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.core.raft.RaftSettings;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.log.journal.JournalSettings;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatResponse;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.BrokerRegistrationResponse;
import io.highwater.broker.protocol.message.VoteRequest;
import io.highwater.broker.protocol.message.VoteResponse;
import io.highwater.broker.protocol.metadata.ProducerIdsRecord;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.TroubledDisk;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.InlineBackground;
import io.highwater.broker.server.runtime.shard.ManualShard;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a voter of a new cluster. Every failure must be retried or reported, never ignored.
class QuorumControllerTest {
    private final ManualShard shard = new ManualShard();
    private final TroubledDisk disk = new TroubledDisk();
    private final MetadataCache metadata = new MetadataCache("PLAINTEXT");
    private LogManager storage;
    private QuorumController host;

    @BeforeEach
    void openAlone(@TempDir Path directory) {
        open(directory, List.of());
    }

    private void open(Path directory, List<Voter> others) {
        storage = LogManager.open(
                disk,
                JournalSettings.OFF,
                0,
                List.of(directory),
                directory,
                1,
                "",
                () -> "cluster",
                new SecureRandom());
        var self = new Voter(
                new ReplicaKey(1, storage.directories().metadataId()),
                List.of(new Voter.Endpoint("PLAINTEXT", "localhost", 1)));
        var voters = VoterSet.of(Stream.concat(Stream.of(self), others.stream()).toList());
        var setup = new QuorumSetup(1, () -> voters, List.of(), List::of, RaftSettings.DEFAULT, Long.MAX_VALUE);
        host = QuorumController.open(
                shard, new InlineBackground(), storage, metadata, new VotingPeers(), setup, new Random(7));
        new ActiveControllerTasks(1, shard, host, new Controller(ControllerSettings.DEFAULTS, new Random(7)));
    }

    @AfterEach
    void close() {
        host.letGo();
        storage.close();
    }

    @Test
    void aClusterIsFoundedAsSoonAsThereIsRoom() {
        disk.fail(
                2,
                TroubledDisk.by(ActiveControllerTasks.class),
                file -> new DiskFullException("write", file, 0, new IOException("No space left on device")));

        host.start(_ -> CompletableFuture.completedFuture(null));
        shard.runFor(3_000);

        assertThat(disk.failures()).isEqualTo(2);
        assertThat(metadata.image().features()).isNotEmpty();
    }

    @Test
    void aDecisionThatCannotBeCarriedOutIsAStall() {
        host.start(_ -> CompletableFuture.failedFuture(new IllegalStateException("it makes no sense")));
        shard.runFor(1_000);

        assertThat(metadata.stalls().describe()).singleElement().asString().contains("metadata", "it makes no sense");
    }

    @Test
    void aBrokerInServiceThatIsNotTakenInAgainEnds() {
        var controller = new Unwilling();
        controller.heartbeat.errorCode(ErrorCode.BROKER_ID_NOT_REGISTERED.code());

        memberInService(controller);
        shard.runFor(1_000);

        assertThat(host.ended().toCompletableFuture().getNow(null)).hasMessageContaining("UNSUPPORTED_VERSION");
    }

    @Test
    void aBrokerThatStopsWaitsForTheNextControllerToMoveItsLeaders() {
        var controller = new Unwilling();
        controller.heartbeat.errorCode(ErrorCode.NOT_CONTROLLER.code());

        var left = memberInService(controller).leave().toCompletableFuture();
        shard.runFor(500);
        assertThat(left).isNotDone();
        controller.heartbeat.errorCode(ErrorCode.NONE.code()).shouldShutDown(true);
        shard.runFor(100);

        assertThat(left).isDone();
    }

    @Test
    void aDecisionFailsWhenItsOwnAppendEndsTheLeadership(@TempDir Path directory) {
        close();
        open(
                directory,
                List.of(new Voter(
                        new ReplicaKey(2, new Uuid(2, 2)), List.of(new Voter.Endpoint("PLAINTEXT", "localhost", 2)))));
        host.start(_ -> CompletableFuture.completedFuture(null));
        shard.runFor(1_200);
        assertThat(host.isActive()).isTrue();

        var decided = host.decide(_ -> {
            shard.block(60_000);
            return new ControllerResult<>(List.of(MetadataRecord.of(new ProducerIdsRecord().nextProducerId(1_000))), 0);
        });

        assertThat(host.isActive()).isFalse();
        assertThat(decided)
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(NotControllerException.class);
    }

    private BrokerLifecycleManager memberInService(BrokerLifecycleManager.Decisions controller) {
        var member = new BrokerLifecycleManager(
                shard,
                host,
                metadata,
                controller,
                new BrokerRegistrationRequest().brokerId(1),
                new BrokerLifecycleManager.Settings(250, 1_500),
                List::of);
        host.start(_ -> CompletableFuture.completedFuture(null));
        shard.runFor(1_000);
        member.joined(5);
        return member;
    }

    /// A controller that rejects every broker registration.
    private static final class Unwilling implements BrokerLifecycleManager.Decisions {
        private final BrokerHeartbeatResponse heartbeat = new BrokerHeartbeatResponse();

        @Override
        public CompletionStage<BrokerRegistrationResponse> register(BrokerRegistrationRequest request) {
            return CompletableFuture.completedFuture(
                    new BrokerRegistrationResponse().errorCode(ErrorCode.UNSUPPORTED_VERSION.code()));
        }

        @Override
        public CompletionStage<BrokerHeartbeatResponse> heartbeat(BrokerHeartbeatRequest request) {
            return CompletableFuture.completedFuture(heartbeat);
        }
    }

    /// Peers that grant every vote and respond to no other request.
    private static final class VotingPeers implements Peers {
        @Override
        @SuppressWarnings("unchecked")
        public <R extends Message> CompletionStage<R> ask(Shard home, Peer to, PeerRequest<R> request) {
            if (!(request.body() instanceof VoteRequest vote)) {
                return new CompletableFuture<>();
            }
            int epoch = vote.topics().getFirst().partitions().getFirst().replicaEpoch();
            var granted = new VoteResponse.PartitionData()
                    .leaderId(-1)
                    .leaderEpoch(epoch)
                    .voteGranted(true);
            var topic = new VoteResponse.TopicData().partitions(List.of(granted));
            return CompletableFuture.completedFuture((R) new VoteResponse().topics(List.of(topic)));
        }

        @Override
        public void onDisconnected(Consumer<Peer> listener) {}
    }
}
