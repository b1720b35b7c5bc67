package io.highwater.broker.core.transaction;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.DescribeTransactionsResponse;
import io.highwater.broker.protocol.message.ListTransactionsResponse;
import io.highwater.broker.protocol.transaction.TransactionLogValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/// The state of one transactional id: its producer, and its current or last transaction. This class applies
/// transitions; [TransactionCoordinator] decides which are allowed.
final class TransactionMetadata {
    /// The length of the [#numbers] array.
    static final int NUMBERS = 9;

    private static final short NONE = -1;

    /// The highest producer epoch that a client gets. The next one is reserved for the marker that fences it.
    private static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    private final String id;

    /// The user to whose memory share the id is charged.
    private String owner;

    private ProducerIdAndEpoch producer;
    private TransactionState state = TransactionState.EMPTY;
    private TransactionVersion version = TransactionVersion.V1;
    private Set<TopicPartition> partitions = Set.of();
    private int timeoutMs;
    private long startMs = NONE;
    private long updateMs;

    /// The deadline of the ongoing transaction. Unlike the timestamps it uses the monotonic clock, so that a clock
    /// adjustment neither aborts nor prolongs a transaction.
    private long deadlineMs;

    /// The producer ids before and after a rotation on epoch exhaustion.
    private long previousProducerId = NONE;

    private long nextProducerId = NONE;

    /// The epoch with which the producer may retry InitProducerId. It is not persisted: the log has no such field.
    private short previousEpoch = NONE;

    /// Creates the metadata of a new transactional id.
    TransactionMetadata(String id, String owner, long producerId) {
        this.id = id;
        this.owner = owner;
        this.producer = new ProducerIdAndEpoch(producerId, NONE);
    }

    /// Restores the state from a log record. Future timestamps are capped at now, or they would delay the timeouts.
    TransactionMetadata(String id, String owner, TransactionLogValue value, long nowMs, long timestampMs) {
        this.id = id;
        this.owner = owner;
        producer = new ProducerIdAndEpoch(value.producerId(), value.producerEpoch());
        state = TransactionState.of(value.transactionStatus());
        version = TransactionVersion.of(value.clientTransactionVersion());
        timeoutMs = value.transactionTimeoutMs();
        startMs = Math.min(timestampMs, value.transactionStartTimestampMs());
        updateMs = Math.min(timestampMs, value.transactionLastUpdateTimestampMs());
        deadlineMs = nowMs + timeoutMs - (timestampMs - startMs);
        previousProducerId = value.previousProducerId();
        nextProducerId = value.nextProducerId();
        var topics = value.transactionPartitions();
        if (topics != null && state.isOpen()) {
            partitions = new LinkedHashSet<>();
            topics.forEach(topic ->
                    topic.partitionIds().forEach(index -> partitions.add(new TopicPartition(topic.topic(), index))));
        }
    }

    /// Restores the state from the result of [#numbers].
    TransactionMetadata(String id, String owner, long[] numbers) {
        this.id = id;
        this.owner = owner;
        producer = new ProducerIdAndEpoch(numbers[0], (short) numbers[1]);
        updateMs = numbers[2];
        startMs = numbers[3] == Long.MIN_VALUE ? NONE : updateMs - numbers[3];
        state = TransactionState.of((byte) numbers[4]);
        previousEpoch = (short) numbers[5];
        version = TransactionVersion.of((int) numbers[6]);
        timeoutMs = (int) numbers[7];
        previousProducerId = numbers[8];
    }

    /// Returns the complete state of an id without an open transaction, as numbers that vary little between ids.
    long[] numbers() {
        return new long[] {
            producer.id(),
            producer.epoch(),
            updateMs,
            startMs == NONE ? Long.MIN_VALUE : updateMs - startMs,
            state.id(),
            previousEpoch,
            version.level(),
            timeoutMs,
            previousProducerId
        };
    }

    // ---- transitions

    /// Makes the user the owner if the id has none.
    void adopt(String user) {
        owner = owner.equals(Budget.ANONYMOUS) ? user : owner;
    }

    /// Bumps the producer epoch, or rotates the producer id if its epochs are exhausted.
    ///
    /// @param byHolder whether the current producer requested the bump, in which case it may retry
    void bumpEpoch(boolean byHolder, long freshProducerId) {
        previousEpoch = byHolder ? producer.epoch() : NONE;
        if (isExhausted()) {
            rotate(freshProducerId);
        } else {
            producer = bumped();
        }
    }

    void reset(int newTimeoutMs) {
        state = TransactionState.EMPTY;
        timeoutMs = newTimeoutMs;
        startMs = NONE;
    }

    void add(Collection<TopicPartition> added, TransactionVersion spoken, long nowMs, long timestampMs) {
        if (state != TransactionState.ONGOING) {
            state = TransactionState.ONGOING;
            partitions = new LinkedHashSet<>();
            startMs = timestampMs;
            deadlineMs = nowMs + timeoutMs;
        }
        version = spoken;
        partitions.addAll(added);
    }

    void prepare(boolean commits, TransactionVersion spoken, long freshProducerId, long timestampMs) {
        if (state != TransactionState.ONGOING) {
            startMs = timestampMs;
        }
        state = commits ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT;
        version = spoken;
        if (spoken == TransactionVersion.V2) {
            nextProducerId = isExhausted() ? freshProducerId : NONE;
            previousEpoch = producer.epoch();
            producer = bumped();
        }
    }

    /// Aborts with a bumped epoch in either protocol version, so that the markers fence a producer that still
    /// writes.
    void fence(TransactionVersion ofCluster, long freshProducerId, long timestampMs) {
        if (ofCluster == TransactionVersion.V1) {
            previousEpoch = NONE;
            producer = bumped();
        }
        prepare(false, ofCluster, freshProducerId, timestampMs);
    }

    void complete() {
        state = state == TransactionState.PREPARE_COMMIT
                ? TransactionState.COMPLETE_COMMIT
                : TransactionState.COMPLETE_ABORT;
        partitions = Set.of();
        if (nextProducerId != NONE) {
            rotate(nextProducerId);
        }
    }

    void touch(long timestampMs) {
        updateMs = timestampMs;
    }

    private ProducerIdAndEpoch bumped() {
        return new ProducerIdAndEpoch(producer.id(), (short) Math.min(producer.epoch() + 1, Short.MAX_VALUE));
    }

    private void rotate(long producerId) {
        previousProducerId = producer.id();
        nextProducerId = NONE;
        producer = new ProducerIdAndEpoch(producerId, (short) 0);
    }

    // ---- producer validation

    /// Returns `NONE` for the current producer id and epoch, and otherwise the error.
    ErrorCode check(ProducerIdAndEpoch asking) {
        if (asking.id() != producer.id()) {
            return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        }
        return asking.epoch() == producer.epoch() ? ErrorCode.NONE : ErrorCode.PRODUCER_FENCED;
    }

    /// Whether the producer holds the transactional id, or held it in an earlier epoch.
    boolean knows(ProducerIdAndEpoch asking) {
        return asking.id() == producer.id() || (asking.id() == previousProducerId && asking.epoch() >= LAST_EPOCH);
    }

    /// Whether the current producer id and epoch directly succeed `asking`.
    boolean follows(ProducerIdAndEpoch asking) {
        return asking.id() == producer.id()
                ? asking.epoch() + 1 == producer.epoch()
                : knows(asking) && producer.epoch() == 0;
    }

    /// Whether the last epoch bump was for the producer with this epoch, which may have missed the response.
    boolean wasBumpedFor(short epoch) {
        return epoch == previousEpoch;
    }

    /// Whether the next epoch bump needs a new producer id.
    boolean isExhausted() {
        return producer.epoch() >= LAST_EPOCH;
    }

    // ---- accessors

    String id() {
        return id;
    }

    String owner() {
        return owner;
    }

    ProducerIdAndEpoch producer() {
        return producer;
    }

    /// Returns the producer id and epoch for the next transaction.
    ProducerIdAndEpoch nextProducer() {
        return nextProducerId == NONE ? producer : new ProducerIdAndEpoch(nextProducerId, (short) 0);
    }

    TransactionState state() {
        return state;
    }

    Set<TopicPartition> partitions() {
        return Collections.unmodifiableSet(partitions);
    }

    long startMs() {
        return startMs;
    }

    boolean hasTimedOut(long nowMs) {
        return state == TransactionState.ONGOING && nowMs > deadlineMs;
    }

    boolean isIdleSince(long ms) {
        return !state.isOpen() && updateMs <= ms;
    }

    TxnMarker marker() {
        return new TxnMarker(producer, state == TransactionState.PREPARE_COMMIT, version);
    }

    TransactionRecord record() {
        var topics = new ArrayList<TransactionLogValue.PartitionsSchema>();
        TopicPartition.byTopic(partitions)
                .forEach((topic, indexes) -> topics.add(
                        new TransactionLogValue.PartitionsSchema().topic(topic).partitionIds(indexes)));
        return new TransactionRecord(
                id,
                new TransactionLogValue()
                        .producerId(producer.id())
                        .producerEpoch(producer.epoch())
                        .previousProducerId(previousProducerId)
                        .nextProducerId(nextProducerId)
                        .transactionTimeoutMs(timeoutMs)
                        .transactionStatus(state.id())
                        .transactionPartitions(state == TransactionState.EMPTY ? null : topics)
                        .transactionLastUpdateTimestampMs(updateMs)
                        .transactionStartTimestampMs(startMs)
                        .clientTransactionVersion(version.level()),
                owner);
    }

    ListTransactionsResponse.TransactionState listed() {
        return new ListTransactionsResponse.TransactionState()
                .transactionalId(id)
                .producerId(producer.id())
                .transactionState(state.label());
    }

    DescribeTransactionsResponse.TransactionState describe() {
        var described = new DescribeTransactionsResponse.TransactionState()
                .transactionalId(id)
                .transactionState(state.label())
                .transactionTimeoutMs(timeoutMs)
                .transactionStartTimeMs(startMs)
                .producerId(producer.id())
                .producerEpoch(producer.epoch());
        TopicPartition.byTopic(partitions)
                .forEach((topic, indexes) -> described
                        .topics()
                        .add(new DescribeTransactionsResponse.TopicData()
                                .topic(topic)
                                .partitions(indexes)));
        return described;
    }
}
