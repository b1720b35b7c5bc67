package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.core.transaction.TxnMarker;
import io.highwater.broker.log.producer.ProducerState;
import io.highwater.broker.log.producer.TransactionMarker;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Admits transactional writes to a partition only if the coordinator knows of the partition, and rejects stale
/// markers. A transaction unknown to its coordinator would never end, and would block `read_committed` consumers.
///
/// A transaction's first write waits for the coordinator. Later writes of the same producer queue behind it; other
/// producers are unaffected.
///
/// Thread-safety: none; owned by the partition's shard. Source: KIP-890, KIP-1228.
public final class TransactionGate {
    private final Partition partition;
    private final LeaderRole leading;

    /// The writes that wait for the coordinator's response, by producer id.
    private final Map<Long, Line> lines = new HashMap<>();

    private record Write(
            ProducerIdAndEpoch producer, TransactionVerifier verifier, CompletableFuture<ErrorCode> verdict) {}

    private static final class Line {
        private final List<Write> writes = new ArrayList<>();

        /// Whether a marker arrived during the coordinator request, whose response may concern an ended
        /// transaction.
        private boolean isOvertaken;
    }

    TransactionGate(Partition partition, LeaderRole leading) {
        this.partition = partition;
        this.leading = leading;
    }

    /// Calls `write` on this shard, in the producer's order. Given `NONE`, it must append immediately or not at
    /// all.
    public <T> CompletionStage<T> enter(
            ProducerIdAndEpoch producer, TransactionVerifier verifier, Function<ErrorCode, CompletionStage<T>> write) {
        var verdict = new CompletableFuture<ErrorCode>();
        CompletionStage<T> written = verdict.thenCompose(write);
        admit(new Write(producer, verifier, verdict));
        return written;
    }

    private void admit(Write write) {
        Line line = lines.get(write.producer().id());
        ProducerState known = known(write.producer());
        if (line != null) {
            line.writes.add(write);
        } else if (leading.hasEnded()) {
            write.verdict().complete(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        } else if (isFenced(write.producer())) {
            write.verdict().complete(ErrorCode.INVALID_PRODUCER_EPOCH);
        } else if (known != null
                && known.hasOpenTransaction()
                && known.epoch() == write.producer().epoch()) {
            write.verdict().complete(ErrorCode.NONE);
        } else {
            ask(write);
        }
    }

    private void ask(Write first) {
        var line = new Line();
        line.writes.add(first);
        lines.put(first.producer().id(), line);
        first.verifier()
                .enlist(first.producer(), partition)
                .thenAcceptAsync(answer -> answered(first.producer(), line, answer), partition.shard());
    }

    private void answered(ProducerIdAndEpoch producer, Line line, ErrorCode answer) {
        lines.remove(producer.id());
        boolean isStale = line.isOvertaken || leading.hasEnded();
        for (Write write : line.writes) {
            if (isStale || !write.producer().equals(producer) || isFenced(producer)) {
                admit(write);
            } else {
                write.verdict().complete(answer);
            }
        }
    }

    /// Appends a marker; completes on this shard when it is committed.
    public CompletionStage<ErrorCode> end(TxnMarker marker, int coordinatorEpoch) {
        ErrorCode refusal = check(marker, coordinatorEpoch);
        if (refusal != ErrorCode.NONE) {
            return CompletableFuture.completedFuture(refusal);
        }
        Line line = lines.get(marker.producer().id());
        // Version 2 bumps the epoch for each transaction, so its marker itself fences stale writes.
        if (line != null && marker.version() == TransactionVersion.V1) {
            line.isOvertaken = true;
        }
        ByteBuf batch = new TransactionMarker(marker.commits(), coordinatorEpoch)
                .batch(marker.producer(), partition.shard().nowMs());
        try {
            return partition.appendInternal(batch).thenApply(AppendOutcome::error);
        } finally {
            batch.release();
        }
    }

    private ErrorCode check(TxnMarker marker, int coordinatorEpoch) {
        if (marker.producer().id() < 0 || marker.producer().epoch() < 0) {
            return ErrorCode.INVALID_PRODUCER_EPOCH;
        }
        ProducerState known = known(marker.producer());
        if (known == null) {
            return ErrorCode.NONE;
        }
        if (isLate(marker, known)) {
            return ErrorCode.INVALID_PRODUCER_EPOCH;
        }
        return coordinatorEpoch < known.coordinatorEpoch() ? ErrorCode.TRANSACTION_COORDINATOR_FENCED : ErrorCode.NONE;
    }

    /// Whether a marker is stale. A version 2 marker has the next transaction's epoch, which a duplicate must not
    /// end.
    private static boolean isLate(TxnMarker marker, ProducerState known) {
        short epoch = marker.producer().epoch();
        boolean mustBeNewer =
                marker.version() == TransactionVersion.V2 && known.hasOpenTransaction() && epoch < Short.MAX_VALUE;
        return mustBeNewer ? epoch <= known.epoch() : epoch < known.epoch();
    }

    private boolean isFenced(ProducerIdAndEpoch producer) {
        ProducerState known = known(producer);
        return known != null && producer.epoch() < known.epoch();
    }

    private @Nullable ProducerState known(ProducerIdAndEpoch producer) {
        return partition.log().producers().find(producer.id());
    }
}
