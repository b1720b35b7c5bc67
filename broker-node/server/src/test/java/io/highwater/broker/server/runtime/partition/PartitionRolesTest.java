package io.highwater.broker.server.runtime.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.replication.FollowerFetch;
import io.highwater.broker.core.replication.LeaderAnswer;
import io.highwater.broker.core.replication.PartitionState;
import io.highwater.broker.core.replication.ReplicationEvent;
import io.highwater.broker.log.AppendOrigin;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.LogState;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.runtime.shard.BackgroundThreads;
import io.highwater.broker.server.runtime.shard.ManualShard;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What happens to a partition, and to requests that wait for it, when its leader changes.
class PartitionRolesTest {
    private static final int SELF = 1;
    private static final Set<Integer> REPLICAS = Set.of(1, 2, 3);
    private static final ByteBuf NOTHING = Unpooled.EMPTY_BUFFER;

    private final ManualShard shard = new ManualShard();

    @TempDir
    private Path directory;

    private PartitionLog log;
    private Partition partition;

    @BeforeEach
    void open() {
        log = PartitionLog.open(
                new SystemDisk(),
                directory,
                new TopicPartition("orders", 0),
                LogConfig.of(Map.of("flush.mode", "page-cache")),
                LogState.NEW,
                0,
                _ -> {});
        // With flush.mode=page-cache and one segment there is nothing to do in the background.
        var threads = new BackgroundThreads(1);
        var metrics = new LogMetrics(new MetricRegistry());
        partition = new Partition(new Uuid(0, 7), log, 0, shard, threads, new Flushes(threads, metrics), metrics);
        threads.close();
    }

    @AfterEach
    void close() {
        log.abandon();
    }

    private void lead(int epoch) {
        var state = new PartitionState(epoch, epoch, REPLICAS, REPLICAS);
        partition.lead(new LeaderStart(SELF, state, Map.of(), 2, 1_000), (_, _) -> new CompletableFuture<>());
    }

    private static ByteBuf batch(long baseOffset, int leaderEpoch) {
        return new RecordBatchBuilder(Compression.NONE)
                .baseOffset(baseOffset)
                .leaderEpoch(leaderEpoch)
                .append(0, null, new byte[] {1})
                .build(UnpooledByteBufAllocator.DEFAULT);
    }

    private CompletableFuture<AppendOutcome> produce() {
        return partition
                .append(batch(0, 0), Partition.ACKS_ALL, 1_000, null, () -> {})
                .toCompletableFuture();
    }

    /// Redpanda #3003: an append was acknowledged although the leader had stepped down before it was replicated.
    @Test
    void whoWaitsForReplicasHearsThatAnotherNodeLeadsNow() {
        lead(5);
        CompletableFuture<AppendOutcome> waiting = produce();
        assertThat(waiting).isNotDone();

        partition.follow(2, 6);

        assertThat(waiting.join().error()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(produce().join().error()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(partition.nextOffset()).isEqualTo(1);
    }

    @Test
    void whoWaitsHearsWhenTooFewReplicasAreLeft() {
        lead(5);
        CompletableFuture<AppendOutcome> waiting = produce();

        partition
                .leading()
                .orElseThrow()
                .on(new ReplicationEvent.Decided(new PartitionState(5, 6, REPLICAS, Set.of(SELF)), 0));

        assertThat(waiting.join().error()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
        assertThat(produce().join().error()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void aFollowerKeepsTheLeadersOffsetsAndEpochs() {
        partition.follow(2, 5);
        FollowerRole following = partition.following().orElseThrow();

        following.take(following.next(), new LeaderAnswer.Records(1, 0), batch(0, 3));

        assertThat(following.next()).isEqualTo(new FollowerFetch(5, 1, 3));
        assertThat(partition.highWatermark()).isEqualTo(1);
    }

    /// KAFKA-13207, KAFKA-18991: an answer for an older epoch truncated records that had been acknowledged since.
    @Test
    void anAnswerForAFormerEpochTruncatesNothing() {
        partition.follow(2, 5);
        FollowerRole former = partition.following().orElseThrow();
        former.take(former.next(), new LeaderAnswer.Records(0, 0), batch(0, 5));
        FollowerFetch asked = former.next();

        partition.follow(3, 6);
        partition.following().orElseThrow().take(asked, new LeaderAnswer.Diverging(-1, 0), NOTHING);

        assertThat(partition.nextOffset()).isEqualTo(1);
    }

    @Test
    void aLeaderWritesDownThatItHasCommittedWhatAnotherLeaderMayHaveReplaced() {
        var checkpoints = new AtomicInteger();
        partition.listeners().onCheckpointDue(checkpoints::incrementAndGet);
        partition.follow(2, 5);
        FollowerRole following = partition.following().orElseThrow();
        following.take(following.next(), new LeaderAnswer.Records(0, 0), batch(0, 5));
        var alone = new PartitionState(7, 7, REPLICAS, Set.of(SELF));
        partition.lead(new LeaderStart(SELF, alone, Map.of(), 2, 1_000), (_, _) -> new CompletableFuture<>());
        assertThat(checkpoints).hasValue(0);

        partition.leading().orElseThrow().reconfigure(1);

        assertThat(checkpoints).hasValue(1);
    }

    /// A start after a power failure would take what comes in place of the dropped records for flushed.
    @Test
    void whoDropsRecordsSaysSoToTheCheckpoints() {
        var cuts = new AtomicInteger();
        partition.listeners().onCheckpointDue(cuts::incrementAndGet);
        partition.follow(2, 5);
        FollowerRole following = partition.following().orElseThrow();
        following.take(following.next(), new LeaderAnswer.Records(0, 0), batch(0, 5));
        assertThat(cuts).hasValue(0);

        following.take(following.next(), new LeaderAnswer.Diverging(-1, 0), NOTHING);

        assertThat(partition.nextOffset()).isZero();
        assertThat(cuts).hasValue(1);
    }

    /// After a start on a full disk. No append would follow, because a follower fetches only when its log is safe.
    @Test
    void aRoleBeginsByFlushingWhatIsNotDurable(@TempDir Path another) {
        Partition opened = StoredPartition.open(new SystemDisk(), another, shard);
        opened.log().append(batch(0, 0), 0, AppendOrigin.INTERNAL, 0);
        assertThat(opened.log().durableOffset()).isEqualTo(3);

        opened.follow(2, 5);
        shard.runAll();

        assertThat(opened.log().durableOffset()).isEqualTo(4);
        opened.log().abandon();
    }

    @Test
    void theLogStaysWhenTheRoleChanges() {
        lead(5);
        produce();

        partition.follow(2, 6);
        partition.idle(7);
        lead(8);

        assertThat(partition.nextOffset()).isEqualTo(1);
        assertThat(partition.isLeader()).isTrue();
        assertThat(partition.reader().endOffsetFor(8).endOffset()).isEqualTo(1);
    }
}
