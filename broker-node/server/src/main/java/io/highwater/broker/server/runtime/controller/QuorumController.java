package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.MetadataRecordCodec;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.quorum.MetadataLoader;
import io.highwater.broker.server.runtime.quorum.MetadataLoader.Folded;
import io.highwater.broker.server.runtime.quorum.MetadataLog;
import io.highwater.broker.server.runtime.quorum.OpenedMetadata;
import io.highwater.broker.server.runtime.quorum.Quorum;
import io.highwater.broker.server.runtime.quorum.QuorumListener;
import io.highwater.broker.server.runtime.quorum.SnapshotGenerator;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.storage.LogManager;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the controller on this node. The quorum leader appends each operation's records to the metadata log. Once they
/// are committed, it applies them to the image that handlers read, opens or closes partitions, and only then responds.
/// The other nodes apply committed records as they arrive.
///
/// Operations are pipelined: each sees an image that includes the uncommitted ones, and pending ones share a flush.
///
/// Thread-safety: [#decide] from any thread; the rest is owned by the controller's shard.
public final class QuorumController implements QuorumListener {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumController.class);
    private static final int NOT_LEADING = -1;
    /// The interval between warnings about a missing quorum leader during startup.
    private static final int COMPLAINT_MS = 5_000;

    private final Shard shard;
    private final MetadataLog log;
    private final Quorum quorum;
    private final LogManager storage;
    private final MetadataCache metadata;
    private final MetadataPublisher publisher;
    private final PendingCommits commits = new PendingCommits();
    private final CompletableFuture<Void> firstLeader = new CompletableFuture<>();
    private final CompletableFuture<Throwable> ended = new CompletableFuture<>();
    private final ControllerChannel elsewhere;
    private final SnapshotGenerator snapshots;
    private final boolean isAlone;
    private Activation onActivated = (_, _) -> {};
    private Runnable onLeaderChanged = () -> {};
    private Optional<MetadataLimits> room = Optional.empty();
    /// The epoch in which this node is the active controller, or `NOT_LEADING`.
    private volatile int epoch = NOT_LEADING;

    private volatile OptionalInt leaderId = OptionalInt.empty();
    private OptionalInt lastLeader = OptionalInt.empty();
    private int lastEpoch;
    private long committedOffset;

    private boolean isStopping;
    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    private QuorumController(
            Shard shard,
            MetadataLog log,
            Folded loaded,
            Quorum quorum,
            boolean isAlone,
            SnapshotGenerator snapshots,
            LogManager storage,
            MetadataCache metadata,
            Peers peers) {
        this.isAlone = isAlone;
        this.snapshots = snapshots;
        this.shard = shard;
        this.log = log;
        this.quorum = quorum;
        this.storage = storage;
        this.metadata = metadata;
        this.publisher = new MetadataPublisher(metadata);
        this.elsewhere = new ControllerChannel(shard, peers, this::isActive, this::leader);
        // The loaded records are pending until the quorum reports them as committed.
        commits.add(loaded);
        log.onTruncated(commits::cutAt);
    }

    /// Opens and replays the metadata log. Blocking; must be called before the shards start work.
    public static QuorumController open(
            Shard shard,
            Background background,
            LogManager storage,
            MetadataCache metadata,
            Peers peers,
            QuorumSetup setup,
            RandomGenerator random) {
        OpenedMetadata opened = OpenedMetadata.open(storage, shard.nowMs());
        try {
            Folded loaded = opened.folded();
            metadata.loaded(loaded.image());
            var log = new MetadataLog(opened, shard, background);
            var self = new ReplicaKey(setup.nodeId(), storage.directories().metadataId());
            VoterSet configured = loaded.voters().isEmpty() ? setup.configured().get() : VoterSet.EMPTY;
            VoterSet voters = loaded.voters().isEmpty()
                    ? configured
                    : loaded.voters().getLast().voters();
            // Only checked without voters in the log; otherwise the quorum handles a changed directory id.
            configured
                    .voter(self.id())
                    .filter(voter -> !voter.key().matches(self))
                    .ifPresent(voter -> {
                        throw new DuplicateNodeException(voter.key());
                    });
            var quorum = new Quorum(
                    self,
                    configured,
                    setup.addresses(),
                    setup.contacts(),
                    log,
                    storage.directories().metadataDisk(),
                    setup.settings(),
                    storage.directories().clusterId(),
                    peers,
                    shard,
                    background,
                    random);
            return new QuorumController(
                    shard,
                    log,
                    loaded,
                    quorum,
                    voters.size() == 1 && voters.contains(self),
                    new SnapshotGenerator(log, quorum, shard, background, setup.bytesPerSnapshot()),
                    storage,
                    metadata,
                    peers);
        } catch (RuntimeException e) {
            opened.log().abandon();
            throw e;
        }
    }

    /// Joins the quorum.
    ///
    /// @param partitions applies an image to this node's partitions; completes on the controller's shard
    public void start(Function<MetadataImage, CompletionStage<Void>> partitions) {
        publisher.start(partitions);
        quorum.start(this);
        shard.schedule(COMPLAINT_MS, this::complain);
    }

    private void complain() {
        if (!firstLeader.isDone()) {
            LOG.atWarn()
                    .log(
                            "the quorum has no leader yet: a majority of its voters must run and reach each other: {}",
                            quorum.voters());
            shard.schedule(COMPLAINT_MS, this::complain);
        }
    }

    /// Completes on the controller's shard when the quorum has its first leader since startup. An operation
    /// submitted from its callback is applied together with the loaded metadata.
    public CompletionStage<Void> firstLeader() {
        return firstLeader;
    }

    MetadataCache metadata() {
        return metadata;
    }

    public Quorum quorum() {
        return quorum;
    }

    /// Callback for this node becoming the active controller.
    interface Activation {
        /// @param image the metadata, including uncommitted records
        /// @param former the previous quorum leader, if known
        void activated(MetadataImage image, OptionalInt former);
    }

    /// Sets the listener for new quorum leaders, which runs on the controller's shard. Must be called before
    /// [#start].
    void onLeaderChanged(Runnable listener) {
        onLeaderChanged = listener;
    }

    /// Sets the activation listener, which runs on the controller's shard. Must be called before [#start].
    void onActivated(Activation listener) {
        onActivated = listener;
    }

    /// Whether this node was the only voter at startup, and so needs no other node.
    public boolean isAlone() {
        return isAlone;
    }

    /// Whether this node is the active controller.
    public boolean isActive() {
        return epoch != NOT_LEADING;
    }

    private Optional<Peer> leader() {
        return leaderId.isEmpty() ? Optional.empty() : quorum.voter(leaderId.getAsInt());
    }

    // --- controller operations

    /// Sets the limits of the metadata tables. Must be called before [#start].
    public void limit(MetadataLimits limits) {
        room = Optional.of(limits);
    }

    /// Returns the node ids of the voters. Must be called on the controller's shard.
    public Set<Integer> voterIds() {
        return quorum.voters().stream().map(Peer::id).collect(Collectors.toSet());
    }

    /// Registers and unfences this broker. Completes with its broker epoch once its partitions are open.
    public CompletionStage<Long> register(Registration registration) {
        return decideAt(registration::decide);
    }

    /// Calls [#decide] for an operation that needs the offset of its first record.
    <R> CompletionStage<R> decideAt(BiFunction<MetadataImage, Long, ControllerResult<R>> decision) {
        return decide(image -> decision.apply(image, log.end().offset()));
    }

    /// Returns the channel to an active controller on another node.
    public ControllerChannel elsewhere() {
        return elsewhere;
    }

    /// Sends a request to the active controller, whether local or remote. It is retried if its response is lost, so
    /// it must be idempotent.
    ///
    /// @param here runs the operation if this node is the active controller
    /// @param there the equivalent request for a remote controller
    public <R extends Message> CompletionStage<R> ask(Supplier<CompletionStage<R>> here, PeerRequest<R> there) {
        return isActive()
                ? here.get()
                : elsewhere
                        .ask(there, _ -> true)
                        .thenCompose(answer ->
                                answer.isEmpty() ? here.get() : CompletableFuture.completedFuture(answer.get()));
    }

    /// Runs an operation, and completes on the controller's shard with its response once it is committed and
    /// applied locally. Fails with a [NotControllerException] if this node is not the active controller.
    public <R> CompletionStage<R> decide(Function<MetadataImage, ControllerResult<R>> decision) {
        return decideOr(decision, (_, full) -> CompletableFuture.failedStage(full));
    }

    /// Runs a client's operation, and responds with an error if the disk or a metadata table is full. Nothing has
    /// changed in that case, and a later operation may succeed.
    ///
    /// @param refuse sets the error in the response, with a message that gives cause and remedy
    public <R> CompletionStage<R> decide(
            Function<MetadataImage, ControllerResult<R>> decision, BiConsumer<R, String> refuse) {
        return decideOr(decision, (response, full) -> {
            refuse.accept(
                    response, full instanceof DiskFullException ? diskIsFull(full) : String.valueOf(full.getMessage()));
            return CompletableFuture.completedStage(response);
        });
    }

    private String diskIsFull(RuntimeException full) {
        LOG.atWarn()
                .addKeyValue("error", full.getMessage())
                .log("a controller operation failed because the disk of the metadata log is full");
        return "The disk with %s on node %s, the active controller, is full, so nothing was changed. Make room there and try again."
                .formatted(log.log().directory(), leaderId.orElseThrow());
    }

    private <R> CompletionStage<R> decideOr(
            Function<MetadataImage, ControllerResult<R>> decision,
            BiFunction<R, RuntimeException, CompletionStage<R>> withoutRoom) {
        return shard.ask(() -> {
            if (!quorum.leads(epoch)) {
                return CompletableFuture.failedStage(new NotControllerException("this node does not lead the quorum"));
            }
            Folded newest = newest();
            ControllerResult<R> result = decision.apply(newest.image());
            var answer = new CompletableFuture<R>();
            if (result.records().isEmpty() && commits.isEmpty() && !publisher.isBusy()) {
                answer.complete(result.response());
                return answer;
            }
            Folded with;
            try {
                with = result.records().isEmpty() ? newest : append(newest.image(), result.records());
            } catch (DiskFullException | MetadataFullException e) {
                return withoutRoom.apply(result.response(), e);
            } catch (RuntimeException e) {
                // Some callers are already on this shard, and expect a failed stage rather than an exception.
                return CompletableFuture.failedStage(e);
            }
            if (!quorum.leads(epoch)) {
                // The append itself can make the quorum detect that it has lost its majority. The pending operations
                // have been failed by then, so this one would never complete.
                return CompletableFuture.failedStage(new NotControllerException("this node has just lost the quorum"));
            }
            commits.add(with, () -> answer.complete(result.response()), answer);
            return answer;
        });
    }

    /// Returns the latest image, including operations that are not yet applied.
    private Folded newest() {
        return commits.newest().orElseGet(publisher::newest);
    }

    private Folded append(MetadataImage before, List<MetadataRecord> records) {
        var batch = new RecordBatchBuilder(Compression.NONE);
        // Apache Kafka reads a metadata batch only if all its records have the same timestamp.
        long nowMs = shard.nowMs();
        MetadataImage after = before.apply(records);
        room.ifPresent(limits -> limits.check(before, records, after));
        short version = Features.metadataVersion(after);
        records.forEach(record -> batch.append(nowMs, null, MetadataRecordCodec.bytes(record.at(version))));
        quorum.append(epoch, batch.build(ByteBufAllocator.DEFAULT));
        return new Folded(after, log.end().offset(), List.of());
    }

    /// Completes on the controller's shard when this node has applied everything that was committed before the
    /// call, so that a client can read here what it has just changed through another node.
    public CompletionStage<Void> caughtUp() {
        return elsewhere.committedOffset().thenCompose(publisher::reached);
    }

    // --- quorum events

    @Override
    public void leaderChanged(int newEpoch, OptionalInt newLeader) {
        if (!newLeader.equals(lastLeader) || newEpoch != lastEpoch) {
            // Not logged if a follower only lost contact and found the same leader again.
            LOG.atInfo()
                    .addKeyValue("epoch", newEpoch)
                    .addKeyValue("leader", newLeader.isPresent() ? newLeader.getAsInt() : "none")
                    .log(newLeader.isPresent() ? "the quorum has another leader" : "the quorum has no leader");
        }
        lastEpoch = newEpoch;
        OptionalInt former = lastLeader;
        leaderId = newLeader;
        lastLeader = newLeader.isPresent() ? newLeader : lastLeader;
        metadata.setController(newLeader);
        if (quorum.leads(newEpoch)) {
            Folded all = read(newest(), log.end().offset());
            if (all.nextOffset() != log.end().offset()) {
                // Operations on an incomplete image would undo the records that it lacks.
                throw new IllegalStateException("the metadata log ends at offset %s, but was read up to %s"
                        .formatted(log.end().offset(), all.nextOffset()));
            }
            commits.add(all);
            epoch = newEpoch;
            onActivated.activated(all.image(), former);
        } else if (epoch != NOT_LEADING) {
            epoch = NOT_LEADING;
            commits.giveUp(new NotControllerException("another node leads the quorum now"));
        }
        if (newLeader.isPresent()) {
            firstLeader.complete(null);
            onLeaderChanged.run();
        }
    }

    @Override
    public void committed(long offset) {
        committedOffset = offset;
        advance();
    }

    /// Applies committed records one image at a time, so that partitions open and close in log order.
    private void advance() {
        if (publisher.isBusy()) {
            return;
        }
        List<PendingCommits.Commit> decided = commits.takeUntil(committedOffset);
        if (!decided.isEmpty()) {
            publish(decided.getLast().folded(), decided);
        } else if (commits.isEmpty() && publisher.newest().nextOffset() < committedOffset) {
            publish(read(publisher.newest(), committedOffset), List.of());
        }
    }

    /// Replays the log up to `end`. Starts from the snapshot if the log begins after `known`: after a leader's
    /// snapshot was installed, or if the image loaded at startup was discarded before it was applied.
    private Folded read(Folded known, long end) {
        boolean isBehindTheStart = known.nextOffset() < log.startOffset();
        return MetadataLoader.more(isBehindTheStart ? MetadataLoader.snapshot(log.snapshots()) : known, log.log(), end);
    }

    private void publish(Folded next, List<PendingCommits.Commit> decided) {
        publisher.publish(next, () -> {
            decided.forEach(commit -> commit.answer().run());
            try {
                snapshots.applied(next);
                advance();
            } catch (RuntimeException e) {
                // Thrown from this callback, the exception would be lost and metadata updates would stop.
                quorum.fail(e);
            }
            if (isStopping && !publisher.isBusy()) {
                settled.complete(null);
            }
        });
    }

    @Override
    public void failed(Throwable error) {
        log.log().fail(error);
        LOG.atError().setCause(error).log("this node takes no part in the quorum any more");
        epoch = NOT_LEADING;
        commits.giveUp(error);
        firstLeader.completeExceptionally(error);
        if (error instanceof DirectoryFaultException) {
            storage.fail(LogManager.METADATA, error);
        } else {
            ended.complete(error);
        }
    }

    /// Completes with the cause when this node must stop for a reason other than a disk failure.
    public CompletionStage<Throwable> ended() {
        return ended.minimalCompletionStage();
    }

    // --- closing

    /// Abandons the metadata log without flushing, as in a crash; called when startup has failed.
    public void letGo() {
        log.log().abandon();
    }

    /// Closes the metadata log after [#stop], and returns whether it is safely on disk. Blocking.
    public boolean close() {
        boolean failed = log.log().hasFailed();
        log.log().close();
        return !failed;
    }

    /// Leaves the quorum once pending writes are flushed and applied. Fails after `timeoutMs`.
    public CompletionStage<Void> stop(long timeoutMs) {
        var stopped = new CompletableFuture<Void>();
        Shard.Timer timeout = shard.schedule(
                timeoutMs,
                () -> stopped.completeExceptionally(
                        new IllegalStateException("the metadata log is still busy after %s ms".formatted(timeoutMs))));
        settle().whenComplete((_, error) -> {
            timeout.cancel();
            if (error == null) {
                stopped.complete(null);
            } else {
                stopped.completeExceptionally(error);
            }
        });
        return stopped;
    }

    private CompletionStage<Void> settle() {
        return quorum.stop()
                .thenCompose(_ -> {
                    isStopping = true;
                    return settled();
                })
                .thenCompose(_ -> snapshots.stopping(publisher.newest()));
    }

    private CompletionStage<Void> settled() {
        if (!publisher.isBusy()) {
            settled.complete(null);
        }
        return settled;
    }
}
