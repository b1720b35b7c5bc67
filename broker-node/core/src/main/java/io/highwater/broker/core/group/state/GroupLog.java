package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.wire.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiConsumer;

/// Queues the membership records of one group for the log. One batch is in flight at a time, so the log never has a
/// later change without an earlier one. Changes made in the meantime are written together.
///
/// There are two ways to write:
///
/// - [#put]: the change is already applied in memory, and its record is retried until it is written. Nothing is rolled
///   back. For a client that receives an error, the outcome is the same as after a lost response.
/// - [#attempt]: a single attempt, after which the caller continues or rolls back.
public final class GroupLog {
    /// The number of entries that may accumulate while appends fail, before they are compacted.
    private static final int MAX_BACKLOG = 1_000;

    private final BiConsumer<List<CoordinatorRecord>, Completion> append;
    private final Runnable onWork;
    private final ArrayDeque<Batch> batches = new ArrayDeque<>(2);
    private long lastNumber;
    private boolean isInFlight;
    private boolean isFailing;
    private boolean isWanted;

    private static final class Batch {
        final long number;
        final boolean isRepeated;
        final List<CoordinatorRecord> entries = new ArrayList<>();
        final List<Completion> waiting = new ArrayList<>();
        boolean isOpen;

        Batch(long number, boolean isRepeated) {
            this.number = number;
            this.isRepeated = isRepeated;
            this.isOpen = isRepeated;
        }

        /// Keeps only the last entry of each key, as log compaction would.
        void compact() {
            var last = new LinkedHashMap<Message, CoordinatorRecord>();
            entries.forEach(entry -> last.putLast(entry.key(), entry));
            entries.clear();
            entries.addAll(last.values());
        }
    }

    /// @param onWork called when [#flush] has work to do
    GroupLog(BiConsumer<List<CoordinatorRecord>, Completion> append, Runnable onWork) {
        this.append = append;
        this.onWork = onWork;
    }

    /// Queues a record that is retried until it is written. Returns its position for [#after].
    public long put(CoordinatorRecord entry) {
        var last = batches.peekLast();
        var batch = last != null && last.isOpen ? last : add(true);
        batch.entries.add(entry);
        return batch.number;
    }

    /// Tries once to write the entries as one batch.
    public void attempt(List<CoordinatorRecord> entries, Completion completion) {
        var batch = add(false);
        batch.entries.addAll(entries);
        batch.waiting.add(completion);
    }

    /// Completes when all records up to a position are written, or a write fails; at once if they are written.
    public void after(long position, long nowMs, Completion completion) {
        for (var batch : batches) {
            if (batch.number == position) {
                batch.waiting.add(completion);
                retry();
                return;
            }
        }
        completion.done(ErrorCode.NONE, nowMs);
    }

    /// Calls [#after] for all records queued so far.
    public void afterAll(long nowMs, Completion completion) {
        after(lastNumber, nowMs, completion);
    }

    /// Whether mandatory records have failed to append. Callers then reject new changes, to bound the backlog.
    public boolean isFailing() {
        return isFailing;
    }

    /// Retries failed writes. Only requests trigger this: until one arrives, no response depends on the records.
    public void retry() {
        if (!batches.isEmpty()) {
            isWanted = true;
            onWork.run();
        }
    }

    boolean isIdle() {
        return batches.isEmpty();
    }

    /// Passes the next batch to the host. Called after each input.
    void flush() {
        if (isWanted && !isInFlight && !batches.isEmpty()) {
            var batch = batches.getFirst();
            batch.isOpen = false;
            isInFlight = true;
            append.accept(List.copyOf(batch.entries), new Outcome());
        }
    }

    /// Fails all waiting completions, and discards the queued records.
    void abandon(ErrorCode error, long nowMs) {
        var waiting = takeWaiting();
        batches.clear();
        waiting.forEach(completion -> completion.done(error, nowMs));
    }

    private Batch add(boolean isRepeated) {
        var batch = new Batch(++lastNumber, isRepeated);
        batches.add(batch);
        retry();
        return batch;
    }

    private final class Outcome implements Completion {
        @Override
        public void done(ErrorCode error, long nowMs) {
            appended(error, nowMs);
        }

        /// Retries only the last record, whose replication implies that of all before it. The batch must not be
        /// written twice: Apache Kafka cannot replay the tombstones of a group that has already changed its
        /// type.
        @Override
        public void unreplicated(ErrorCode error, long nowMs) {
            var entries = batches.getFirst().entries;
            entries.subList(0, entries.size() - 1).clear();
            appended(error, nowMs);
        }
    }

    private void appended(ErrorCode error, long nowMs) {
        isInFlight = false;
        isFailing = error != ErrorCode.NONE && batches.getFirst().isRepeated;
        isWanted = !isFailing;
        var waiting = isFailing ? takeWaiting() : batches.removeFirst().waiting;
        if (isFailing && batches.getLast().entries.size() > MAX_BACKLOG) {
            batches.getLast().compact();
        }
        onWork.run();
        waiting.forEach(completion -> completion.done(error, nowMs));
    }

    private List<Completion> takeWaiting() {
        var waiting = new ArrayList<Completion>();
        for (var batch : batches) {
            waiting.addAll(batch.waiting);
            batch.waiting.clear();
        }
        batches.removeIf(batch -> !batch.isRepeated);
        return waiting;
    }
}
