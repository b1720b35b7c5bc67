package io.highwater.broker.core.share;

import io.highwater.broker.core.share.state.ShareState;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ShareFetchResponse.AcquiredRecords;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Delivers the records of one partition to the members of one share group, each record to one member at a time.
///
/// Every change takes effect immediately and is never undone. The host stores it ([#takeChange]) before it confirms an
/// acknowledgement. Locks and back-offs are not stored, so those records are available after a leader change.
///
/// Offset ranges exclude their end. Thread-safety: none; owned by the partition's shard.
public final class SharePartition {
    /// The sentinel for an absent offset or time.
    public static final long NONE = InFlightState.NEVER;

    /// Heap size in bytes of an unfinished record that has a run of its own.
    public static final int RECORD_BYTES = 130;

    private final int stateEpoch;
    private final int leaderEpoch;
    private final Supplier<DeliverySettings> settings;
    private final InFlightWindow window;

    /// @param stored the persisted state, with a start offset and this leader's epoch
    /// @param settings supplies the current settings
    public SharePartition(ShareState stored, Supplier<DeliverySettings> settings) {
        this.stateEpoch = stored.stateEpoch();
        this.leaderEpoch = stored.leaderEpoch();
        this.settings = settings;
        this.window = new InFlightWindow(stored.startOffset());
        for (var batch : stored.batches()) {
            window.update(batch.firstOffset(), batch.lastOffset() + 1, _ -> InFlightState.of(batch, settings.get()));
        }
        window.takeChanges();
    }

    /// Returns the share-partition start offset, before which all records are finished.
    public long startOffset() {
        return window.start();
    }

    /// Returns an upper bound for the heap usage in bytes, until new records are delivered.
    public long bytes() {
        return RECORD_BYTES
                * window.runs()
                        .mapToLong(run -> run.delivery().isFinished() ? 1 : Math.min(run.size(), maxSpan()))
                        .sum();
    }

    // ---- acquiring

    /// Returns the offset at which the host reads the log for the next fetch, or [#NONE] if nothing can be
    /// acquired.
    ///
    /// @param room the number of not yet delivered records that the host has memory to track
    public long nextOffset(int room) {
        return window.runs()
                .filter(run -> run.delivery().isAvailable())
                .mapToLong(InFlightWindow.Run::from)
                .findFirst()
                .orElse(room > 0 && isInReach(window.end()) ? window.end() : NONE);
    }

    /// Whether a batch that starts at this offset may be delivered now, within the limit of record locks.
    public boolean isInReach(long offset) {
        return offset < window.end() || offset - window.start() < settings.get().maxLocks();
    }

    /// Returns the offset after the last delivered record.
    public long endOffset() {
        return window.end();
    }

    /// Acquires the available records of one batch, as far as the fetch budget allows.
    ///
    /// @param acquired receives the acquired ranges, after those of earlier batches
    /// @return whether any records were acquired
    public boolean acquire(long from, long to, FetchBudget demand, List<AcquiredRecords> acquired, long nowMs) {
        var rules = settings.get();
        var hasAcquired = false;
        for (var run : window.slice(from, Math.min(to, Math.max(window.end(), window.start() + maxSpan())))) {
            var count = run.delivery().isAvailable()
                    ? demand.take((int) run.size(), run.delivery().count(), rules)
                    : 0;
            if (count > 0) {
                var locked = run.delivery().acquired(demand.session(), nowMs + rules.lockMs());
                window.update(run.from(), run.from() + count, _ -> locked);
                add(acquired, run.from(), run.from() + count - 1, locked.count());
                hasAcquired = true;
            }
        }
        return hasAcquired;
    }

    /// Returns twice the lock limit, so that a batch that starts within it is delivered whole, unless it is huge.
    private long maxSpan() {
        return 2L * settings.get().maxLocks();
    }

    private static void add(List<AcquiredRecords> acquired, long first, long last, short count) {
        if (!acquired.isEmpty()
                && acquired.getLast().lastOffset() + 1 == first
                && acquired.getLast().deliveryCount() == count) {
            acquired.getLast().lastOffset(last);
        } else {
            acquired.add(
                    new AcquiredRecords().firstOffset(first).lastOffset(last).deliveryCount(count));
        }
    }

    /// Archives the available offsets of a range whose records are deleted, compacted, aborted or markers. Records
    /// that a member still holds can still be acknowledged.
    public void skip(long from, long to) {
        window.update(from, to, delivery -> delivery.isAvailable() ? delivery.archived() : delivery);
    }

    // ---- acknowledging and releasing

    /// Applies all acknowledgements or none. Offsets before the start offset are ignored.
    ///
    /// @param all acknowledgements that satisfy [Acknowledgement#areWellFormed]
    public ErrorCode acknowledge(long session, List<Acknowledgement> all, long nowMs) {
        var rules = settings.get();
        for (var one : all) {
            if (one.lastOffset() >= window.end()) {
                return window.start() == window.end() ? ErrorCode.INVALID_RECORD_STATE : ErrorCode.INVALID_REQUEST;
            }
            var isHeld = window.slice(one.firstOffset(), one.lastOffset() + 1).stream()
                    .allMatch(run -> run.delivery().isHeldBy(session));
            if (!isHeld || (!rules.mayRenew() && one.types().contains(Acknowledgement.RENEW))) {
                return ErrorCode.INVALID_RECORD_STATE;
            }
        }
        all.stream()
                .flatMap(Acknowledgement::split)
                .forEachOrdered(one -> window.update(
                        one.firstOffset(),
                        one.lastOffset() + 1,
                        delivery -> delivery.acknowledged(one.types().getFirst(), rules, nowMs)));
        return ErrorCode.NONE;
    }

    /// Releases the acquisition locks of a share session that has ended.
    public void release(long session) {
        unlock(delivery -> delivery.isHeldBy(session));
    }

    /// Returns when [#expire] is next due, or [#NONE].
    public long nextDueMs() {
        return window.runs().mapToLong(run -> run.delivery().dueMs()).min().orElse(NONE);
    }

    /// Ends the acquisition locks and back-offs that have expired.
    public void expire(long nowMs) {
        unlock(delivery -> delivery.dueMs() <= nowMs);
    }

    private void unlock(Predicate<InFlightState> which) {
        window.update(
                window.start(),
                window.end(),
                delivery -> which.test(delivery) ? delivery.unlocked(settings.get()) : delivery);
    }

    // ---- dead letters

    /// Returns the records that have yet to be written to the dead letter topic, in offset order.
    public Stream<DeadLetter> deadLetters() {
        return window.runs()
                .filter(run -> run.delivery().awaitsDeadLetter())
                .flatMap(run -> LongStream.range(run.from(), run.to())
                        .mapToObj(offset -> new DeadLetter(
                                offset,
                                run.delivery().count(),
                                run.delivery().status() == InFlightState.Status.REJECTED)));
    }

    /// Archives one of the [#deadLetters] after it has been written to the dead letter topic.
    public void archive(DeadLetter written) {
        window.update(written.offset(), written.offset() + 1, InFlightState::archived);
    }

    // ---- storing

    /// Whether [#takeChange] has a change to return.
    public boolean hasChanged() {
        return window.hasChanged();
    }

    /// Returns the state changes since the last call.
    public ShareState takeChange() {
        return new ShareState(
                stateEpoch,
                leaderEpoch,
                window.start(),
                Math.clamp(window.finished(), 0, Integer.MAX_VALUE),
                window.takeChanges());
    }

    /// Makes the next change contain the whole state: after a failed write, or to check that the stored state is
    /// still this one.
    public void storeAgain() {
        window.markChanged(window.start(), window.end());
    }
}
