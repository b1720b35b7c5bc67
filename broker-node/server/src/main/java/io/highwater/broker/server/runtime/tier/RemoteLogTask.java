package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.tier.Manifest;
import io.highwater.broker.core.tier.RemoteLogSegmentMetadata;
import io.highwater.broker.core.tier.TierFollower;
import io.highwater.broker.core.tier.TierLeader;
import io.highwater.broker.core.tier.TierRole;
import io.highwater.broker.core.tier.TierStep;
import io.highwater.broker.log.SegmentRange;
import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.store.ObjectStore;
import io.highwater.broker.server.store.StoreException;
import io.highwater.broker.settings.Settings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Executes the steps of one partition's [TierRole], one at a time per leader epoch.
///
/// Thread-safety: none; owned by the partition's shard.
final class RemoteLogTask {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteLogTask.class);

    /// Delay after a change, by which a newly closed segment is usually flushed and replicated.
    private static final long SOON_MS = 100;

    /// The maximum pause between attempts while clients wait for the result.
    private static final long AWAITED_PAUSE_MS = 500;

    /// The number of consecutive failures that are not reported, because elections and busy stores cause some.
    private static final int SILENT_FAILURES = 3;

    private final Partition partition;
    private final Shard shard;
    private final LogView log;
    private final RemoteLog remote;
    private final TieringContext context;
    private final Consumer<Manifest> onManifest;
    private final String name;
    private final Alarm alarm;
    private final StoreWait storeWait;
    private final AbandonedSegments abandoned;
    private volatile Term term = new Term(Integer.MIN_VALUE);
    private long pauseMs = SOON_MS;
    private int failures;
    private boolean hasReportedDamage;
    private boolean hasEnded;

    /// Running steps of all terms. A new leader does not wait for an earlier term's upload, which could delay
    /// clients.
    private int stepsUnderWay;

    /// The state of one leader epoch. A step that finishes later reports to its old term, without effect.
    private static final class Term {
        final int leaderEpoch;
        final TierLeader leader;
        final TierFollower follower;
        RemoteLog.Versioned latest = new RemoteLog.Versioned(Manifest.NONE, ObjectStore.ABSENT);
        boolean isBusy;
        boolean hasAskedForEpoch;

        Term(int leaderEpoch) {
            this.leaderEpoch = leaderEpoch;
            this.leader = new TierLeader(leaderEpoch);
            this.follower = new TierFollower(leaderEpoch);
        }
    }

    /// @param onManifest receives each manifest that is loaded or published
    RemoteLogTask(LogView log, RemoteLog remote, TieringContext context, Consumer<Manifest> onManifest) {
        this.partition = log.partition();
        this.shard = partition.shard();
        this.log = log;
        this.remote = remote;
        this.context = context;
        this.onManifest = onManifest;
        this.name = "tiering of " + partition.id();
        this.alarm = new Alarm(shard, this::proceed);
        this.storeWait = new StoreWait(partition, context.catalogue(), () -> failures > 0);
        this.abandoned = new AbandonedSegments(partition, remote, context);
    }

    /// Returns the manifest; empty unless this node leads and has claimed it.
    Optional<Manifest> manifest() {
        return Optional.of(term.latest.manifest())
                .filter(known -> term.leader.hasClaimed() && known.leaderEpoch() == partition.leaderEpoch());
    }

    /// Implements [RemoteTier#changed].
    void changed() {
        if (term.leaderEpoch != partition.leaderEpoch() || !partition.isInUse()) {
            term = new Term(partition.leaderEpoch());
            storeWait.begin();
            abandoned.watch(List.of());
            recovered();
            proceedIn(0);
        } else if (failures == 0) {
            pauseMs = SOON_MS;
            proceedIn(SOON_MS);
        }
    }

    /// Implements [RemoteTier#skip].
    void skip() {
        term.follower.refused(log.nextOffset());
        if (failures == 0) {
            proceedIn(0);
        }
    }

    private void proceedIn(long delayMs) {
        alarm.ringBy(shard.monotonicMs() + Math.min(delayMs, context.live().get(Settings.REMOTE_INTERVAL_MS)));
    }

    /// Schedules the next step with exponential back-off, up to the task interval.
    private void pause() {
        pauseMs = Math.min(2 * pauseMs, partition.tiering().awaitsStore() ? AWAITED_PAUSE_MS : Integer.MAX_VALUE);
        proceedIn(pauseMs);
    }

    private void proceed() {
        if (term.isBusy || partition.tiering().isUnderWay() || hasEnded) {
            return;
        }
        if (!partition.isInUse()) {
            if (stepsUnderWay == 0) {
                hasEnded = true;
                alarm.cancel();
                context.archive().close(partition);
            }
            return;
        }
        try {
            if (partition.tiering().isEnabled()) {
                partition.tiering().prepareSegments(context.live().get(Settings.REMOTE_INTERVAL_MS));
            }
            TierRole role = partition.isLeader() ? term.leader : term.follower;
            take(role.next(log, shard.nowMs()), role, term);
        } catch (RuntimeException e) {
            failed(e);
        }
    }

    private void take(TierStep step, TierRole role, Term now) {
        switch (step) {
            case TierStep.Load _ ->
                await(call(context.catalogue(), 0, this::load).thenAccept(found -> role.loaded(loaded(now, found))));
            case TierStep.Compare compare ->
                await(compare(compare).thenAccept(isSame -> role.compared(compare, isSame)));
            case TierStep.RaiseEpoch(int usedEpoch) -> raiseEpoch(now, usedEpoch);
            case TierStep.Publish(Manifest manifest) -> await(publish(now, manifest));
            case TierStep.Republish again -> await(republish(now, again));
            case TierStep.Upload(long offset, long revision) ->
                await(upload(offset, revision).thenAccept(now.leader::uploaded));
            case TierStep.Sweep(Manifest manifest) -> await(sweep(now, manifest));
            case TierStep.DropLocal(long offset) -> await(dropLocal(now.latest.manifest(), offset));
            case TierStep.Skip(Manifest manifest) -> await(skip(now, manifest));
            case TierStep.MoveStart(long offset) -> {
                partition.tiering().moveStart(offset);
                proceedIn(0);
            }
            case TierStep.Blocked(String reason) -> failed(new StoreException(reason));
            case TierStep.Rest _ -> {
                storeWait.end();
                recovered();
                pause();
            }
        }
    }

    private void await(CompletionStage<Void> step) {
        Term begun = term;
        begun.isBusy = true;
        stepsUnderWay++;
        step.whenComplete((_, error) -> {
            begun.isBusy = false;
            stepsUnderWay--;
            if (error == null || !begun.equals(term)) {
                proceed();
            } else {
                failed(error);
            }
        });
    }

    /// Submits an object store call, which is cancelled if its term has ended before it starts.
    private <T> CompletionStage<T> call(ThrottledExecutor executor, long bytes, Supplier<T> work) {
        Term begun = term;
        return executor.submit(shard, bytes, () -> {
            if (!begun.equals(term)) {
                throw new CancellationException();
            }
            return work.get();
        });
    }

    // --- steps

    private RemoteLog.Versioned load() {
        context.archive().requireVerified();
        return remote.load();
    }

    /// Records a loaded manifest. The first one of a term determines whether the partition must keep waiting.
    private Manifest loaded(Term now, RemoteLog.Versioned found) {
        if (now.equals(term) && partition.isLeader()) {
            if (!found.manifest().isAheadOf(log)) {
                storeWait.end();
            } else if (now.latest.manifest().revision() == 0) {
                storeWait.behind();
            }
        }
        return know(now, found);
    }

    /// Compares a local batch with the remote one. A corrupt segment that this leader can re-upload counts as
    /// different.
    private CompletionStage<Boolean> compare(TierStep.Compare step) {
        Optional<BatchHeader> own = partition
                .reader()
                .readLocal(step.offset(), 1)
                .flatMap(records -> BatchHeader.at(step.offset(), records));
        RemoteLogSegmentMetadata segment = step.segment();
        boolean canReplace = partition.isLeader()
                && Math.max(segment.baseOffset(), log.startOffset()) >= log.localStartOffset()
                && segment.endOffset() <= log.nextOffset();
        return call(context.catalogue(), 0, () -> {
            try {
                return own.isEmpty() || remote.has(segment, own.get());
            } catch (DamagedObjectException e) {
                if (!canReplace) {
                    throw new StoreException(
                            ("the objects %s.* are damaged or missing, so this log cannot be compared with them;"
                                            + " restore them, or give up all before offset %s with kafka-delete-records.sh")
                                    .formatted(remote.key(segment), segment.endOffset()));
                }
                context.stallReporter().log(name, e);
                return false;
            }
        });
    }

    /// Requests a higher leader epoch, which will end the term. Until then the step fails, with a reset failure
    /// count.
    private void raiseEpoch(Term now, int usedEpoch) {
        if (!now.hasAskedForEpoch) {
            now.hasAskedForEpoch = true;
            recovered();
        }
        context.metadata().reports().needsEpochAbove(partition, usedEpoch);
        failed(new StoreException("the store has seen this leader epoch already, and the controller has not given a"
                + " higher one; check the quorum, and upgrade all controllers"));
    }

    private Manifest know(Term now, RemoteLog.Versioned found) {
        now.latest = found;
        if (now.equals(term)) {
            onManifest.accept(found.manifest());
        }
        return found.manifest();
    }

    private CompletionStage<Void> publish(Term now, Manifest manifest) {
        RemoteLog.Versioned before = now.latest;
        return call(context.catalogue(), 0, () -> {
                    abandoned.prepare(before.manifest().abandoned(), manifest.abandoned());
                    return remote.publish(manifest, before.version());
                })
                .thenAccept(written -> {
                    now.leader.published(know(now, written));
                    if (now.equals(term)) {
                        log.agreesWith(manifest);
                        abandoned.watch(manifest.abandoned());
                        storeWait.end();
                    }
                    if (now.equals(term)
                            && manifest.endOffset() > before.manifest().endOffset()) {
                        recovered();
                    }
                });
    }

    private CompletionStage<Void> republish(Term now, TierStep.Republish step) {
        return call(
                        context.catalogue(),
                        0,
                        () -> step.uploads().stream().map(remote::key).allMatch(remote::exists))
                .thenCompose(areThere -> {
                    if (areThere && now.equals(term)) {
                        return publish(now, step.manifest());
                    }
                    now.leader.uploadsLost();
                    return CompletableFuture.completedFuture(null);
                });
    }

    private CompletionStage<RemoteLogSegmentMetadata> upload(long offset, long revision) {
        SegmentRange range = partition.log().tiering().range(offset);
        long nowMs = shard.nowMs();
        return call(context.uploads(), range.records().sizeInBytes(), () -> remote.upload(range, revision, nowMs))
                .whenComplete((_, error) -> {
                    range.records().release();
                    context.metrics()
                            .uploadedBytes()
                            .add(error == null ? range.records().sizeInBytes() : 0);
                });
    }

    private CompletionStage<Void> sweep(Term now, Manifest manifest) {
        return call(context.deletions(), 0, new Sweep(remote, manifest, log, shard.nowMs())::run)
                .thenAccept(now.leader::swept);
    }

    private CompletionStage<Void> dropLocal(Manifest manifest, long offset) {
        log.agreesWith(manifest);
        RemoteLogAuxState auxState = partition.log().tiering().auxState(offset);
        return partition.tiering().beginAt(auxState.inManifest(manifest.revision()), log.startOffset());
    }

    private CompletionStage<Void> skip(Term now, Manifest manifest) {
        RemoteLogSegmentMetadata last = manifest.segments().getLast();
        long end = log.nextOffset();
        long start = Math.clamp(log.startOffset(), manifest.startOffset(), last.endOffset());
        boolean leads = partition.isLeader();
        return call(context.catalogue(), 0, () -> leads ? remote.adopt(last) : remote.auxState(last))
                .thenCompose(auxState -> {
                    if (!now.equals(term) || log.nextOffset() != end) {
                        return CompletableFuture.completedFuture(null);
                    }
                    LOG.atLevel(leads ? Level.WARN : Level.INFO)
                            .log(
                                    "the log of {} ends at offset {}, and goes on at {}, behind the records in the object store",
                                    partition.id(),
                                    end,
                                    last.endOffset());
                    log.agreesWith(manifest);
                    return partition.tiering().beginAt(auxState.inManifest(manifest.revision()), start);
                });
    }

    // --- failures

    private void failed(Throwable error) {
        if (failures++ == 0) {
            pauseMs = SOON_MS;
        }
        if (failures > SILENT_FAILURES) {
            context.stallReporter().begin(name, error);
        }
        pause();
        switch (StallReporter.cause(error)) {
            case DirectoryFaultException fault -> partition.reader().unreadable(fault);
            case CorruptBatchException damage
            when !hasReportedDamage -> {
                hasReportedDamage = true;
                partition.reader().unreadable(damage);
            }
            default -> {}
        }
    }

    private void recovered() {
        hasReportedDamage = false;
        failures = 0;
        context.stallReporter().end(name);
    }
}
