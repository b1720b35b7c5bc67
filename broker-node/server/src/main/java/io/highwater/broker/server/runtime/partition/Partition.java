package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.replication.PartitionFollower;
import io.highwater.broker.core.replication.PartitionLeader;
import io.highwater.broker.log.AppendOrigin;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.storage.LogManager;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A partition with a replica on this node: its log and its current [Role]. The log outlives role changes.
///
/// The file's sections are: accessors, role, append, disk, closing.
///
/// Thread-safety: none; owned by its shard.
public final class Partition {
    /// Answer when all in-sync replicas have the records.
    public static final short ACKS_ALL = -1;

    private static final Logger LOG = LoggerFactory.getLogger(Partition.class);

    private final TopicPartition id;
    private final Uuid topicId;
    private final PartitionLog log;
    private final LogEpochs epochs;
    private final Shard shard;
    private final LogMetrics metrics;
    private final ValidationQueue validation;
    private final GroupCommit commit;
    private final PartitionCompaction compaction;
    private final PartitionMaintenance maintenance;
    private final PartitionTiering tiering;
    private final PartitionSpace space;
    private final PartitionReader reader;
    private final DelayedFetches fetches = new DelayedFetches(this);
    private final PartitionThrottling throttling = new PartitionThrottling(this);
    private final PartitionListeners listeners = new PartitionListeners();
    private final Stall stall = new Stall();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private @Nullable FutureReplica future;
    private Role role;
    private volatile boolean closing;
    private volatile boolean offline;

    /// @param highWatermark where it stood as far as the checkpoints say
    public Partition(
            Uuid topicId,
            PartitionLog log,
            long highWatermark,
            Shard shard,
            Background background,
            Flushes flushes,
            LogMetrics metrics) {
        this.id = log.partition();
        this.topicId = topicId;
        this.log = log;
        this.epochs = new LogEpochs(log);
        this.shard = shard;
        this.metrics = metrics;
        this.validation = new ValidationQueue(shard, background, log::config);
        this.commit = new GroupCommit(this, flushes);
        this.compaction = new PartitionCompaction(this);
        this.maintenance = new PartitionMaintenance(this, background);
        this.tiering = new PartitionTiering(this, background);
        this.space = new PartitionSpace(log);
        this.reader = new PartitionReader(this, epochs);
        this.role = new Leaderless(-1, Math.clamp(highWatermark, log.localStartOffset(), log.nextOffset()));
    }

    // --- plain facts

    public TopicPartition id() {
        return id;
    }

    public Uuid topicId() {
        return topicId;
    }

    /// The shard that owns this partition.
    public Shard shard() {
        return shard;
    }

    public long logStartOffset() {
        return log.logStartOffset();
    }

    /// Offset of the next record: the log end offset.
    public long nextOffset() {
        return log.nextOffset();
    }

    /// Consumers see everything before it.
    public long highWatermark() {
        return role.highWatermark();
    }

    public int leaderEpoch() {
        return role.leaderEpoch();
    }

    /// Whether this node leads it.
    public boolean isLeader() {
        return role instanceof LeaderRole;
    }

    /// Returns the log's offsets for the checkpoint files.
    public LogManager.Position position() {
        return new LogManager.Position(id, topicId, log.recoveryPoint(), logStartOffset(), highWatermark());
    }

    /// Whether the disk under this partition failed.
    public boolean isOffline() {
        return offline;
    }

    public PartitionLog log() {
        return log;
    }

    /// Returns the future replica while the partition moves to another log directory.
    public Optional<FutureReplica> future() {
        return Optional.ofNullable(future);
    }

    public void moveBegins(FutureReplica begun) {
        future = begun;
    }

    /// Without effect when another move has begun meanwhile.
    public void moveEnded(FutureReplica ended) {
        if (ended.equals(future)) {
            future = null;
        }
    }

    /// Returns the component for retention, producer expiry and scrubbing.
    public PartitionMaintenance maintenance() {
        return maintenance;
    }

    public PartitionTiering tiering() {
        return tiering;
    }

    /// The room that its disk and its tenant have for it.
    public PartitionSpace space() {
        return space;
    }

    /// The fetches that wait for its records.
    public DelayedFetches fetches() {
        return fetches;
    }

    public PartitionThrottling throttling() {
        return throttling;
    }

    /// The listeners for its faults and due checkpoints.
    public PartitionListeners listeners() {
        return listeners;
    }

    public PartitionCompaction compaction() {
        return compaction;
    }

    /// Returns the handle through which a coordinator or fetcher reports that it cannot make progress.
    public Stall stall() {
        return stall;
    }

    /// Whether it takes no more requests.
    boolean isClosing() {
        return closing;
    }

    /// Whether its log may be worked on.
    public boolean isInUse() {
        return !closing && !offline;
    }

    public void reconfigure(LogConfig config, int minInsyncReplicas) {
        boolean wasTiered = tiering.isEnabled();
        log.reconfigure(config);
        tiering.changed();
        if (wasTiered != tiering.isEnabled()) {
            // Recovery takes the start of a tiered log from the checkpoint alone.
            listeners.checkpointDue();
            startMoved();
        }
        if (role instanceof LeaderRole leading) {
            leading.reconfigure(minInsyncReplicas);
        }
        // Another flush mode may count more of the log as durable.
        durable();
    }

    public PartitionReader reader() {
        return reader;
    }

    // --- the role

    /// This node leads the partition from now on.
    ///
    /// @param start what the controller decided and what is configured; how far the log is comes from here
    public void lead(LeaderStart start, InSyncReplicaChanges changes) {
        long highWatermark = highWatermark();
        var leading = new LeaderRole(
                this, new PartitionLeader(start.at(highWatermark, log), shard.monotonicMs()), changes, validation);
        change(leading);
        leading.begun(highWatermark);
    }

    /// Another node leads it.
    public void follow(int leaderId, int leaderEpoch) {
        change(new FollowerRole(this, epochs, leaderId, new PartitionFollower(leaderEpoch, highWatermark())));
    }

    /// Switches to the leaderless role.
    public void idle(int leaderEpoch) {
        change(new Leaderless(leaderEpoch, highWatermark()));
    }

    private void change(Role next) {
        Role before = role;
        role = next;
        stall.end();
        end(before, AppendOutcome.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER, "another node leads the partition now"));
        // A request must not wait for a role that is over; and a new leader may see further than before.
        fetches.wakeAll();
        fetches.endWatches();
        tiering.changed();
        commit.catchUp();
    }

    private static void end(Role role, AppendOutcome answer) {
        switch (role) {
            case LeaderRole leading -> leading.end(answer);
            case FollowerRole following -> following.end();
            case Leaderless _ -> {}
        }
    }

    Role role() {
        return role;
    }

    /// How this node leads the partition; empty when it does not.
    public Optional<LeaderRole> leading() {
        return role instanceof LeaderRole leading ? Optional.of(leading) : Optional.empty();
    }

    /// How this node follows the leader of the partition; empty when it does not.
    public Optional<FollowerRole> following() {
        return role instanceof FollowerRole following && isInUse() ? Optional.of(following) : Optional.empty();
    }

    // --- append

    /// Appends one batch of a client. Completes on this shard.
    ///
    /// @param batch      must stay valid until `onConsumed` has run, or this has failed with an exception
    /// @param verifier null when the request names no transaction; then the batch must not be transactional
    /// @param onConsumed runs once on this shard, when the batch is in the log or refused
    public CompletionStage<AppendOutcome> append(
            ByteBuf batch, short acks, int timeoutMs, @Nullable TransactionVerifier verifier, Runnable onConsumed) {
        if (role instanceof LeaderRole leading) {
            return leading.produce(batch, new LeaderRole.ProduceParams(acks, timeoutMs, verifier, onConsumed));
        }
        onConsumed.run();
        return notLeader();
    }

    /// Appends the batch of a coordinator of this node. The buffer must stay valid until this returns, not
    /// longer. Completes on this shard.
    public CompletionStage<AppendOutcome> appendInternal(ByteBuf batch) {
        return role instanceof LeaderRole leading
                ? leading.append(batch, ACKS_ALL, Integer.MAX_VALUE, AppendOrigin.INTERNAL)
                : notLeader();
    }

    private CompletionStage<AppendOutcome> notLeader() {
        ErrorCode error = offline ? ErrorCode.KAFKA_STORAGE_ERROR : ErrorCode.NOT_LEADER_OR_FOLLOWER;
        return CompletableFuture.completedFuture(AppendOutcome.failed(error, error.message()));
    }

    /// Records are in the log, from a producer or from the leader.
    void appended(int bytes, boolean rolled) {
        if (bytes > 0) {
            metrics.appended(bytes);
            space.add(bytes);
        }
        maintenance.countProducers();
        commit.appended(bytes, rolled);
        if (rolled) {
            tiering.changed();
        }
        fetches.appended(bytes);
    }

    void startMoved() {
        tiering.changed();
        // The followers too, or the records would be back when one of them leads.
        fetches.wakeAll();
    }

    // --- the disk

    /// Plans a flush of what is not durable. Appends do that themselves; a log that starts over or gets another flush
    /// mode does not.
    void flush() {
        commit.catchUp();
    }

    /// Plans a flush of at least the closed segments.
    void flushClosed() {
        commit.plan();
    }

    /// More of the log is durable.
    void durable() {
        switch (role) {
            case LeaderRole leading -> leading.durable();
            case FollowerRole following -> following.durable();
            case Leaderless _ -> {}
        }
    }

    /// Producers are told; the records stay, and are flushed as soon as there is room.
    void noRoomToFlush(DiskFullException cause) {
        LOG.atWarn()
                .addKeyValue("partition", id)
                .addKeyValue("error", cause.getMessage())
                .log("the disk is full; records wait for room");
        if (role instanceof LeaderRole leading) {
            leading.failWaiting(
                    AppendOutcome.failed(ErrorCode.KAFKA_STORAGE_ERROR, "The disk is full: " + cause.getMessage()));
        }
    }

    /// Acknowledged records are gone after an unclean election.
    void lost(long records) {
        metrics.lost(records);
    }

    /// The disk failed: nothing is acknowledged any more.
    public void fault(Throwable cause) {
        if (offline) {
            return;
        }
        offline = true;
        log.fail(cause);
        metrics.failed();
        LOG.atError().addKeyValue("partition", id).setCause(cause).log("the disk failed; the partition is offline");
        endRole(AppendOutcome.failed(
                ErrorCode.KAFKA_STORAGE_ERROR, "the disk under this partition failed: " + cause.getMessage()));
        listeners.failed(cause);
    }

    // --- the end

    /// Takes no more requests, refuses waiting requests, and completes on this shard when no flush, compaction or
    /// move is under way: then the log may be closed.
    public CompletionStage<Void> stop() {
        closing = true;
        endRole(AppendOutcome.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the partition is leaving this broker"));
        future().ifPresent(FutureReplica::partitionStops);
        workEnded();
        return closed;
    }

    /// Called when background work on the files has ended; completes a pending close if no other work is running.
    public void workEnded() {
        if (closing && future == null && !commit.isUnderWay() && !compaction.isUnderWay() && !tiering.isUnderWay()) {
            closed.complete(null);
        }
    }

    private void endRole(AppendOutcome answer) {
        stall.end();
        end(role, answer);
        tiering.changed();
        fetches.wakeAll();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
