package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// The produce requests that wait for a partition's high watermark, in offset order.
///
/// Thread-safety: none; owned by the partition's shard.
final class DelayedProduces {
    private final Shard shard;
    private final ArrayDeque<Waiter> line = new ArrayDeque<>();
    private final Alarm alarm;

    private record Waiter(
            long nextOffset, long deadlineMs, AppendOutcome outcome, CompletableFuture<AppendOutcome> answer) {}

    DelayedProduces(Shard shard) {
        this.shard = shard;
        this.alarm = new Alarm(shard, this::expire);
    }

    /// Completes with `outcome` when the watermark reaches `nextOffset`, or with a timeout error.
    CompletionStage<AppendOutcome> await(long nextOffset, AppendOutcome outcome, int timeoutMs) {
        long deadlineMs = shard.monotonicMs() + Math.max(1, timeoutMs);
        var waiter = new Waiter(nextOffset, deadlineMs, outcome, new CompletableFuture<>());
        line.addLast(waiter);
        alarm.ringBy(deadlineMs);
        return waiter.answer();
    }

    boolean isEmpty() {
        return line.isEmpty();
    }

    void completeUpTo(long highWatermark) {
        Waiter head = line.peekFirst();
        while (head != null && head.nextOffset() <= highWatermark) {
            line.removeFirst();
            head.answer().complete(head.outcome());
            head = line.peekFirst();
        }
    }

    void failAll(AppendOutcome failure) {
        List<Waiter> all = new ArrayList<>(line);
        line.clear();
        all.forEach(waiter -> waiter.answer().complete(failure));
    }

    private void expire() {
        long nowMs = shard.monotonicMs();
        List<Waiter> late =
                line.stream().filter(waiter -> waiter.deadlineMs() <= nowMs).toList();
        line.removeAll(late);
        line.stream().mapToLong(Waiter::deadlineMs).min().ifPresent(alarm::ringBy);
        late.forEach(waiter -> waiter.answer()
                .complete(AppendOutcome.failed(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "the disk and the replicas in sync did not confirm the records in time")));
    }
}
