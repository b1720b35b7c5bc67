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

        /// Leaves the last entry of each key, as the log's cleaner will.
        void compact() {
            var last = new LinkedHashMap<Message, CoordinatorRecord>();
            entries.forEach(entry -> last.putLast(entry.key(), entry));
            entries.clear();
            entries.addAll(last.values());
        }
    }

    /// @param onWork hears that [#flush] has something to do
    GroupLog(BiConsumer<List<CoordinatorRecord>, Completion> append, Runnable onWork) {
        this.append = append;
        this.onWork = onWork;
    }

    /// Writes a record, however many tries that takes. Returns its position for [#after].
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

    /// Goes on when everything up to a position is written, or has failed; at once if it is written already.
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

    /// True while records that must be written could not be. The caller takes nothing new on, so that they stay few.
    public boolean isFailing() {
        return isFailing;
    }

    /// Tries again what has failed. Requests set the pace of that: until one comes, no answer depends on them.
    public void retry() {
        if (!batches.isEmpty()) {
            isWanted = true;
            onWork.run();
        }
    }

    boolean isIdle() {
        return batches.isEmpty();
    }

    /// Hands the next batch to the host; after each input.
    void flush() {
        if (isWanted && !isInFlight && !batches.isEmpty()) {
            var batch = batches.getFirst();
            batch.isOpen = false;
            isInFlight = true;
            append.accept(List.copyOf(batch.entries), new Outcome());
        }
    }

    /// Fails all that waits, and forgets the records.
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

        /// When the last record has been replicated again, all before it have been too. The whole batch must not come
        /// twice: Apache Kafka cannot replay the tombstones of a group that has already changed its kind.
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
