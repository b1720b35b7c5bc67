package io.highwater.broker.server.api;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.wire.Namespace;
import io.highwater.broker.server.runtime.partition.AppendOutcome;
import io.highwater.broker.server.runtime.partition.Partition;
import io.netty.buffer.ByteBuf;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Ensures that an idempotent producer's first batch is also its first in the log.
///
/// Producers pipeline their batches. If the first is rejected because this node does not know the topic or lead the
/// partition yet, the next may arrive after that has changed. A log accepts any sequence number from an unknown
/// producer, since retention may have removed its state (KIP-360). It would therefore append the second batch and
/// permanently reject the first. Apache Kafka has this bug (KAFKA-14359, KAFKA-15591).
///
/// Thread-safety: any thread.
final class FirstBatches {
    /// How long a rejection is remembered. Producers retry much sooner, and each rejection restarts the period.
    /// Afterwards, a producer that has abandoned its first batch may continue.
    private static final long REMEMBERED_MS = 60_000;

    private static final int ENTRY_BYTES = 120;
    private static final short ALL = -1;

    private final Map<Producer, Refusal> refused = new ConcurrentHashMap<>();
    private final Budget budget;
    private volatile long tidiedMs;

    /// A producer and its target partition. The topic need not exist, so its name is not stored; a hash collision
    /// costs a producer that writes to both topics at most one retry.
    ///
    /// @param topicHash the hash of the topic name, or of the topic id if the request uses ids
    record Producer(Namespace namespace, int topicHash, int partition, long id, short epoch) {}

    private record Refusal(String user, long atMs) {}

    FirstBatches(Budget budget) {
        this.budget = budget;
    }

    /// Returns the batch's producer, or null if it is not idempotent.
    static @Nullable Producer producer(
            Namespace namespace, ProduceRequest.TopicProduceData topic, int partition, ByteBuf records, short acks) {
        if (acks != ALL || records.readableBytes() < RecordBatch.HEADER_SIZE) {
            return null;
        }
        var batch = new RecordBatch(records, records.readerIndex());
        int topicHash = topic.name().isEmpty()
                ? topic.topicId().hashCode()
                : topic.name().hashCode();
        return batch.magic() == RecordBatch.MAGIC && batch.hasProducerId()
                ? new Producer(namespace, topicHash, partition, batch.producerId(), batch.producerEpoch())
                : null;
    }

    /// Whether a [#producer]'s batch is the first of its epoch for the partition.
    static boolean areFirst(ByteBuf records) {
        return new RecordBatch(records, records.readerIndex()).baseSequence() == 0;
    }

    /// Returns an error for a later batch whose producer must first resend its first batch, or null if it may be
    /// appended. A producer that the log already knows has started under another leader, and is accepted.
    @Nullable
    AppendOutcome refuse(Partition partition, Producer producer) {
        if (refused.isEmpty()
                || !awaitsFirst(producer, partition.shard().monotonicMs())
                || partition.log().producers().knows(producer.id())) {
            return null;
        }
        return AppendOutcome.failed(
                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                "Producer %s has to send its first batch for %s again before this one"
                        .formatted(producer.id(), partition.id()));
    }

    /// Whether the producer's first batch was rejected recently.
    boolean awaitsFirst(Producer producer, long nowMs) {
        forgetOld(nowMs);
        Refusal refusal = refused.get(producer);
        return refusal != null && nowMs - refusal.atMs() <= REMEMBERED_MS;
    }

    /// Records whether a first batch failed with a retriable error.
    CompletionStage<AppendOutcome> note(
            Producer producer, String user, CompletionStage<AppendOutcome> outcome, long nowMs) {
        forgetOld(nowMs);
        return outcome.whenComplete((known, _) -> refused.compute(producer, (_, before) -> {
            if (before != null) {
                budget.add(before.user(), -ENTRY_BYTES);
            }
            boolean comesAgain = known != null && known.error().isRetriable();
            return comesAgain && budget.tryTake(user, ENTRY_BYTES) ? new Refusal(user, nowMs) : null;
        }));
    }

    private void forgetOld(long nowMs) {
        if (nowMs - tidiedMs > REMEMBERED_MS) {
            tidiedMs = nowMs;
            refused.forEach((producer, refusal) -> {
                if (nowMs - refusal.atMs() > REMEMBERED_MS && refused.remove(producer, refusal)) {
                    budget.add(refusal.user(), -ENTRY_BYTES);
                }
            });
        }
    }
}
