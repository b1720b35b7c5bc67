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
    /// The `acks` value that waits for all in-sync replicas.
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

    /// @param highWatermark the checkpointed high watermark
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

    // --- accessors

    public TopicPartition id() {
        return id;
    }

    public Uuid topicId() {
        return topicId;
    }

    public Shard shard() {
        return shard;
    }

    public long logStartOffset() {
        return log.logStartOffset();
    }

    /// Returns the log end offset.
    public long nextOffset() {
        return log.nextOffset();
    }

    public long highWatermark() {
        return role.highWatermark();
    }

    public int leaderEpoch() {
        return role.leaderEpoch();
    }

    public boolean isLeader() {
        return role instanceof LeaderRole;
    }

    /// Returns the log's offsets for the checkpoint files.
    public LogManager.Position position() {
        return new LogManager.Position(id, topicId, log.recoveryPoint(), logStartOffset(), highWatermark());
    }

    /// Whether this partition's disk has failed.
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

    /// Clears the future replica, unless another move has started meanwhile.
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

    public PartitionSpace space() {
        return space;
    }

    public DelayedFetches fetches() {
        return fetches;
    }

    public PartitionThrottling throttling() {
        return throttling;
    }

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

    /// Whether [#stop] was called.
    boolean isClosing() {
        return closing;
    }

    /// Whether the log may be accessed: the partition is neither closing nor offline.
    public boolean isInUse() {
        return !closing && !offline;
    }

    public void reconfigure(LogConfig config, int minInsyncReplicas) {
        boolean wasTiered = tiering.isEnabled();
        log.reconfigure(config);
        tiering.changed();
        if (wasTiered != tiering.isEnabled()) {
            // Recovery reads the start offset of a tiered log only from the checkpoint.
            listeners.checkpointDue();
            startMoved();
        }
        if (role instanceof LeaderRole leading) {
            leading.reconfigure(minInsyncReplicas);
        }
        // A changed flush mode may advance the durable offset.
        durable();
    }

    public PartitionReader reader() {
        return reader;
    }

    // --- role

    /// Switches to the leader role.
    ///
    /// @param start the controller's partition state and the settings; the offsets come from the log
    public void lead(LeaderStart start, InSyncReplicaChanges changes) {
        long highWatermark = highWatermark();
        var leading = new LeaderRole(
                this, new PartitionLeader(start.at(highWatermark, log), shard.monotonicMs()), changes, validation);
        change(leading);
        leading.begun(highWatermark);
    }

    /// Switches to the follower role.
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
        // No fetch may keep waiting on an ended role, and a new leader may have more readable records.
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

    /// Returns the leader role; empty unless this node leads the partition.
    public Optional<LeaderRole> leading() {
        return role instanceof LeaderRole leading ? Optional.of(leading) : Optional.empty();
    }

    /// Returns the follower role; empty unless the partition is in use and this node follows its leader.
    public Optional<FollowerRole> following() {
        return role instanceof FollowerRole following && isInUse() ? Optional.of(following) : Optional.empty();
    }

    // --- append

    /// Appends one batch from a client. Completes on this shard.
    ///
    /// @param batch must stay valid until `onConsumed` has run, or this call has failed with an exception
    /// @param verifier null if the request has no transactional id; the batch must then not be transactional
    /// @param onConsumed runs once on this shard, when the batch is appended or rejected
    public CompletionStage<AppendOutcome> append(
            ByteBuf batch, short acks, int timeoutMs, @Nullable TransactionVerifier verifier, Runnable onConsumed) {
        if (role instanceof LeaderRole leading) {
            return leading.produce(batch, new LeaderRole.ProduceParams(acks, timeoutMs, verifier, onConsumed));
        }
        onConsumed.run();
        return notLeader();
    }

    /// Appends a local coordinator's batch, which must stay valid only during the call. Completes on this shard.
    public CompletionStage<AppendOutcome> appendInternal(ByteBuf batch) {
        return role instanceof LeaderRole leading
                ? leading.append(batch, ACKS_ALL, Integer.MAX_VALUE, AppendOrigin.INTERNAL)
                : notLeader();
    }

    private CompletionStage<AppendOutcome> notLeader() {
        ErrorCode error = offline ? ErrorCode.KAFKA_STORAGE_ERROR : ErrorCode.NOT_LEADER_OR_FOLLOWER;
        return CompletableFuture.completedFuture(AppendOutcome.failed(error, error.message()));
    }

    /// Called after records from a producer or the leader were appended.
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
        // Also wakes the followers, or the deleted records would reappear when one of them becomes leader.
        fetches.wakeAll();
    }

    // --- disk

    /// Schedules a flush of the records that are not durable. Appends do that themselves, but a restart of the log
    /// at a new offset or a change of the flush mode does not.
    void flush() {
        commit.catchUp();
    }

    /// Schedules a flush of at least the closed segments.
    void flushClosed() {
        commit.plan();
    }

    /// Notifies the role that the durable offset may have advanced.
    void durable() {
        switch (role) {
            case LeaderRole leading -> leading.durable();
            case FollowerRole following -> following.durable();
            case Leaderless _ -> {}
        }
    }

    /// Fails the waiting producers. Their records stay in the log, and are flushed once there is space.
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

    /// Counts acknowledged records that an unclean election has lost.
    void lost(long records) {
        metrics.lost(records);
    }

    /// Takes the partition offline after a disk failure; no further records are acknowledged.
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

    // --- closing

    /// Rejects waiting and new requests. Completes on this shard when no flush, compaction or move is in progress,
    /// so that the log may be closed.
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
