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

/// Sees to it that the first batch of an idempotent producer is the first in the log.
///
/// A producer does not wait for one answer before it sends its next batches. If the first is refused, because this node
/// does not know the topic yet or the partition has no leader here, the next may arrive when that has changed. A log
/// takes a producer that it does not know at any sequence number, since retention may have taken its past away
/// (KIP-360): it would take the second batch, and refuse the first for ever after. Apache Kafka has this gap
/// (KAFKA-14359, KAFKA-15591).
///
/// Thread-safety: any thread.
final class FirstBatches {
    /// Producers try again much sooner, and each refusal counts anew. A producer that has given up may go on after this
    /// time.
    private static final long REMEMBERED_MS = 60_000;

    private static final int ENTRY_BYTES = 120;
    private static final short ALL = -1;

    private final Map<Producer, Refusal> refused = new ConcurrentHashMap<>();
    private final Budget budget;
    private volatile long tidiedMs;

    /// A producer that writes to a partition. The topic need not exist, so its name is not kept: two topics with the
    /// same hash cost a producer that writes to both a retry at most.
    ///
    /// @param topicHash of its name, or of its id where the request names it so
    record Producer(Namespace namespace, int topicHash, int partition, long id, short epoch) {}

    private record Refusal(String user, long atMs) {}

    FirstBatches(Budget budget) {
        this.budget = budget;
    }

    /// The idempotent producer of some records; null for all others.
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

    /// Whether the records of a [#producer] are the first of its epoch for their partition.
    static boolean areFirst(ByteBuf records) {
        return new RecordBatch(records, records.readerIndex()).baseSequence() == 0;
    }

    /// For records that are not the first: null when they may go to the log, otherwise why earlier ones have to come
    /// before. A producer that the log knows has begun under another leader.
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

    /// Whether the first batch of the producer was refused lately.
    boolean awaitsFirst(Producer producer, long nowMs) {
        forgetOld(nowMs);
        Refusal refusal = refused.get(producer);
        return refusal != null && nowMs - refusal.atMs() <= REMEMBERED_MS;
    }

    /// Remembers whether a first batch was refused.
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
