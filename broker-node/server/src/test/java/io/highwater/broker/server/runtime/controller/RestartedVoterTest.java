package io.highwater.broker.server.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.MetadataRecordCodec;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.core.raft.LogPosition;
import io.highwater.broker.core.raft.RaftSettings;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.log.journal.JournalSettings;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.BeginQuorumEpochRequest;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.VoteRequest;
import io.highwater.broker.protocol.message.VoteResponse;
import io.highwater.broker.protocol.metadata.TopicRecord;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.quorum.QuorumStatus;
import io.highwater.broker.server.runtime.quorum.RaftRequestHandler;
import io.highwater.broker.server.runtime.quorum.Snapshots;
import io.highwater.broker.server.runtime.shard.InlineBackground;
import io.highwater.broker.server.runtime.shard.ManualShard;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.storage.LogManager;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that a restarted voter, which has no metadata before its first commit, is not treated as an empty cluster.
class RestartedVoterTest {
    private static final ReplicaKey OTHER = new ReplicaKey(2, new Uuid(2, 2));
    private static final long SNAPSHOT_AT_ONCE = 0;
    private static final long NO_SNAPSHOT = Long.MAX_VALUE;
    private static final String SNAPSHOTS = "glob:**.checkpoint";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void itKnowsItsSnapshotHoweverOftenItLosesTheLead(int losses) {
        try (var node = new Node(SNAPSHOT_AT_ONCE)) {
            node.runUntil(node.host::isActive);
            node.host.decide(_ -> new ControllerResult<>(List.of(topic("orders")), 0));
            node.commit();
        }
        assertThat(metadataFolder()).isDirectoryContaining(SNAPSHOTS);

        try (var node = new Node(NO_SNAPSHOT)) {
            node.runUntil(node.host::isActive);
            for (int loss = 0; loss < losses; loss++) {
                node.runUntil(() -> !node.host.isActive());
                node.runUntil(node.host::isActive);
            }
            node.commit();

            assertThat(node.published)
                    .isNotEmpty()
                    .allSatisfy(image -> assertThat(image.topic("orders")).isPresent());
        }
    }

    @Test
    void itWritesNoEmptySnapshotWhenItStops() {
        try (var node = new Node(NO_SNAPSHOT)) {
            node.runUntil(node.host::isActive);
            // Earlier releases wrote such batches. The next stop replaces a log that has them with a snapshot.
            var mixedTimes = new RecordBatchBuilder(Compression.NONE);
            mixedTimes.append(1, null, MetadataRecordCodec.bytes(topic("orders")));
            mixedTimes.append(2, null, MetadataRecordCodec.bytes(topic("payments")));
            node.host.quorum().append(node.status().epoch(), mixedTimes.build(ByteBufAllocator.DEFAULT));
            node.commit();
        }

        new Node(NO_SNAPSHOT).close();
        assertThat(metadataFolder()).isDirectoryNotContaining(SNAPSHOTS);

        try (var node = new Node(NO_SNAPSHOT)) {
            node.runUntil(node.host::isActive);
            node.commit();
        }
        assertThat(metadataFolder()).isDirectoryContaining(SNAPSHOTS);
    }

    /// The node crashed after it had stored a leader's snapshot, and before it dropped its own log.
    @ParameterizedTest
    @ValueSource(longs = {1, 100})
    void aLeadersSnapshotReplacesALogThatIsOlderOrShorter(long snapshotEnd) throws IOException {
        try (var node = new Node(NO_SNAPSHOT)) {
            node.runUntil(node.host::isActive);
            node.host.decide(_ -> new ControllerResult<>(List.of(topic("uncommitted")), 0));
            node.follow(5);
        }
        Files.delete(metadataFolder().resolve("flushed-end"));
        new Snapshots(new SystemDisk(), metadataFolder())
                .write(new LogPosition(snapshotEnd, 5), VoterSet.EMPTY, List.of(topic("orders")), 0);

        try (var node = new Node(NO_SNAPSHOT)) {
            assertThat(node.status().nextOffset()).isEqualTo(snapshotEnd);
            node.runUntil(node.host::isActive);
            node.commit();

            assertThat(node.published.getLast().topics())
                    .extracting(TopicImage::name)
                    .containsExactly("orders");
        }
    }

    @Test
    void aWrongFileOfEpochsCostsNoRecords() throws IOException {
        long end;
        try (var node = new Node(NO_SNAPSHOT)) {
            node.runUntil(node.host::isActive);
            node.commit();
            end = node.status().nextOffset();
        }
        new Snapshots(new SystemDisk(), metadataFolder()).write(new LogPosition(1, 1), VoterSet.EMPTY, List.of(), 0);
        // Simulate a directory written by Apache Kafka, but with epoch 0 instead of 1.
        Files.delete(metadataFolder().resolve("flushed-end"));
        Files.writeString(metadataFolder().resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");

        try (var node = new Node(NO_SNAPSHOT)) {
            assertThat(node.status().nextOffset()).isEqualTo(end);
        }
    }

    private Path metadataFolder() {
        return directory.resolve("__cluster_metadata-0");
    }

    private static MetadataRecord topic(String name) {
        return MetadataRecord.of(new TopicRecord().name(name).topicId(new Uuid(1, name.hashCode())));
    }

    private static Voter voter(ReplicaKey key) {
        return new Voter(key, List.of(new Voter.Endpoint("PLAINTEXT", "localhost", key.id())));
    }

    /// One of two voters, from its start to its stop.
    private final class Node implements AutoCloseable {
        private final ManualShard shard = new ManualShard();
        private final List<MetadataImage> published = new ArrayList<>();
        private final LogManager storage = LogManager.open(
                new SystemDisk(),
                JournalSettings.OFF,
                0,
                List.of(directory),
                directory,
                1,
                "",
                () -> "cluster",
                new SecureRandom());
        private final QuorumController host;

        Node(long bytesPerSnapshot) {
            var self = new ReplicaKey(1, storage.directories().metadataId());
            var voters = VoterSet.of(List.of(voter(self), voter(OTHER)));
            var setup = new QuorumSetup(1, () -> voters, List.of(), List::of, RaftSettings.DEFAULT, bytesPerSnapshot);
            host = QuorumController.open(
                    shard,
                    new InlineBackground(),
                    storage,
                    new MetadataCache("PLAINTEXT"),
                    new OnlyVotes(),
                    setup,
                    new Random(7));
            new ActiveControllerTasks(1, shard, host, new Controller(ControllerSettings.DEFAULTS, new Random(7)));
            host.start(image -> {
                published.add(image);
                return CompletableFuture.completedFuture(null);
            });
            shard.runAll();
        }

        /// Sends a fetch in which the other voter reports that it has the whole log.
        void commit() {
            QuorumStatus status = status();
            var partition = new FetchRequest.FetchPartition()
                    .currentLeaderEpoch(status.epoch())
                    .lastFetchedEpoch(status.epoch())
                    .fetchOffset(status.nextOffset())
                    .replicaDirectoryId(OTHER.directoryId());
            var fetch = new FetchRequest()
                    .replicaState(new FetchRequest.ReplicaState().replicaId(OTHER.id()))
                    .topics(List.of(new FetchRequest.FetchTopic().partitions(List.of(partition))));
            resultOf(answers().fetch(fetch));
            runUntil(() -> status().highWatermark() >= status.nextOffset());
        }

        /// Sends BeginQuorumEpoch with the other voter as leader.
        void follow(int epoch) {
            var partition = new BeginQuorumEpochRequest.PartitionData()
                    .leaderId(OTHER.id())
                    .leaderEpoch(epoch);
            var topic = new BeginQuorumEpochRequest.TopicData().partitions(List.of(partition));
            resultOf(answers().begin(new BeginQuorumEpochRequest().voterId(1).topics(List.of(topic))));
        }

        private RaftRequestHandler answers() {
            return new RaftRequestHandler(host.quorum(), "cluster", 1);
        }

        QuorumStatus status() {
            return resultOf(host.quorum().status());
        }

        void runUntil(BooleanSupplier condition) {
            shard.runAll();
            while (!condition.getAsBoolean()) {
                assertThat(shard.monotonicMs()).as("simulated time").isLessThan(120_000);
                shard.runFor(1);
            }
        }

        private <T> T resultOf(CompletionStage<T> stage) {
            var result = stage.toCompletableFuture();
            runUntil(result::isDone);
            return result.join();
        }

        @Override
        public void close() {
            resultOf(host.stop(1_000));
            host.close();
            storage.markCleanShutdown(-1, List.of());
            storage.close();
        }
    }

    /// A peer that grants every vote and fails all other requests.
    private static final class OnlyVotes implements Peers {
        @Override
        @SuppressWarnings("unchecked") // the response to a VoteRequest is a VoteResponse
        public <R extends Message> CompletionStage<R> ask(Shard home, Peer to, PeerRequest<R> request) {
            return request.body() instanceof VoteRequest vote
                    ? CompletableFuture.completedFuture((R) granted(vote))
                    : CompletableFuture.failedFuture(new IOException("no answer"));
        }

        private static VoteResponse granted(VoteRequest vote) {
            int epoch = vote.topics().getFirst().partitions().getFirst().replicaEpoch();
            var partition = new VoteResponse.PartitionData()
                    .leaderEpoch(epoch)
                    .leaderId(-1)
                    .voteGranted(true);
            return new VoteResponse().topics(List.of(new VoteResponse.TopicData().partitions(List.of(partition))));
        }

        @Override
        public void onDisconnected(Consumer<Peer> listener) {}
    }
}
