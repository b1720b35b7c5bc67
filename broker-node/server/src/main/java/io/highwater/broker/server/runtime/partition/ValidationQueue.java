package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.LogValidator;
import io.highwater.broker.protocol.record.BatchValidation;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/// Validates produced batches in arrival order before they are appended. Most are validated immediately on the shard. A
/// batch that needs recompression, or expands greatly when decompressed, goes to a background thread, and later batches
/// queue behind it to keep the producer's sequence in order.
///
/// The queue is bounded by the connections' limits on in-flight requests.
///
/// Thread-safety: none; owned by the partition's shard.
final class ValidationQueue {
    private final Shard shard;
    private final Background background;
    private final Supplier<LogConfig> config;
    private final ArrayDeque<Waiting> line = new ArrayDeque<>();
    private boolean busy;

    /// @param config supplies the log's current settings
    ValidationQueue(Shard shard, Background background, Supplier<LogConfig> config) {
        this.shard = shard;
        this.background = background;
        this.config = config;
    }

    /// @param next handles the validation result; must not use the result's batch after it returns
    private record Waiting(
            ByteBuf produced,
            Function<BatchValidation, CompletionStage<AppendOutcome>> next,
            CompletableFuture<AppendOutcome> answer) {

        void goOn(BatchValidation verdict) {
            try {
                next.apply(verdict).whenComplete((outcome, error) -> {
                    if (error == null) {
                        answer.complete(outcome);
                    } else {
                        answer.completeExceptionally(error);
                    }
                });
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            } finally {
                LogValidator.release(verdict, produced);
            }
        }
    }

    /// Validates the batch, calls `next` with the result in arrival order, and completes with its outcome. The
    /// buffer must stay valid until then.
    CompletionStage<AppendOutcome> enter(
            ByteBuf produced, Function<BatchValidation, CompletionStage<AppendOutcome>> next) {
        if (!busy
                && LogValidator.precheck(produced, config.get(), shard.nowMs())
                        instanceof LogValidator.Precheck.Known(var verdict)) {
            return next.apply(verdict);
        }
        var here = new Waiting(produced, next, new CompletableFuture<>());
        if (busy) {
            line.addLast(here);
        } else {
            judgeElsewhere(here);
        }
        return here.answer();
    }

    private void judge(Waiting head) {
        switch (LogValidator.precheck(head.produced(), config.get(), shard.nowMs())) {
            case LogValidator.Precheck.Known(var verdict) -> head.goOn(verdict);
            case LogValidator.Precheck.Costly _ -> judgeElsewhere(head);
        }
    }

    private void judgeElsewhere(Waiting head) {
        busy = true;
        var settings = config.get();
        var nowMs = shard.nowMs();
        background
                .compute(shard, () -> LogValidator.admit(head.produced(), settings, nowMs))
                .whenComplete((verdict, error) -> {
                    if (error == null) {
                        head.goOn(verdict);
                    } else {
                        head.answer().completeExceptionally(error);
                    }
                    busy = false;
                    while (!busy && !line.isEmpty()) {
                        judge(line.removeFirst());
                    }
                });
    }
}
