package io.highwater.outbox.consume.internal.failure;

import io.highwater.outbox.consume.internal.client.TypedConsumerFactory;
import io.highwater.outbox.consume.internal.retry.RetryingConsumer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.ConsumerAwareRecordRecoverer;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.SeekUtils;
import org.springframework.util.backoff.BackOff;

/// Retains failed records instead of fetching them again for each attempt. After a defect they wait in the consumer's
/// `RetryQueue`, while it continues to read. In an outage the container retains the batch and pauses, as usual in
/// Spring. No offset is committed beyond a record that is neither handled nor recovered.
///
/// Thread-safety: each consumer's own thread, and its workers.
public final class RetainingErrorHandler extends RewindingErrorHandler {
    /// The failed container's policy. Spring does not pass the container to the back-off function.
    private static final ThreadLocal<RetryPolicy> POLICY = new ThreadLocal<>();

    private final ConsumerAwareRecordRecoverer recoverer;
    private final RetryPolicies policies;
    private BiFunction<ConsumerRecord<?, ?>, Exception, @Nullable BackOff> backOffs = (record, thrown) -> null;

    public RetainingErrorHandler(ConsumerAwareRecordRecoverer recoverer, RetryPolicies policies) {
        super(recoverer, SeekUtils.DEFAULT_BACK_OFF);
        this.recoverer = recoverer;
        this.policies = policies;
        setBackOffFunction((record, thrown) -> policy().backOff(thrown));
        setSeekAfterError(false);
    }

    public boolean follows(RetryPolicies expected) {
        return policies.equals(expected);
    }

    private RetryPolicy policy() {
        return Objects.requireNonNullElse(POLICY.get(), policies.defaults());
    }

    @Override
    public void clearThreadState() {
        super.clearThreadState();
        POLICY.remove();
    }

    @Override
    public void setBackOffFunction(BiFunction<ConsumerRecord<?, ?>, Exception, @Nullable BackOff> backOffs) {
        super.setBackOffFunction(backOffs);
        this.backOffs = backOffs;
    }

    /// Handles a worker's failed record, which is already in the queue.
    public void handleDefect(
            RecordFailure.Defect defect, RetryingConsumer consumer, MessageListenerContainer container) {
        POLICY.set(policies.of(container));
        failedRecords().handle(List.of(defect), consumer.retryQueue(), consumer);
    }

    /// Notifies the retry listeners of a worker's outage. The worker itself waits for its end.
    public void handleOutage(RecordFailure.Outage outage, int attempt) {
        getRetryListeners().forEach(listener -> listener.failedDelivery(outage.record(), outage, attempt));
    }

    @Override
    public void handleRemaining(
            Exception thrown,
            List<ConsumerRecord<?, ?>> records,
            Consumer<?, ?> consumer,
            MessageListenerContainer container) {
        POLICY.set(policies.of(container));
        super.handleRemaining(thrown, records, consumer, container);
    }

    /// Returns the remaining records in their original order, which Spring loses in a hash map. The order matters,
    /// because the container acknowledges all records of the batch that precede the first one returned.
    @Override
    public <K, V> ConsumerRecords<K, V> handleBatchAndReturnRemaining(
            Exception thrown,
            ConsumerRecords<?, ?> batch,
            Consumer<?, ?> consumer,
            MessageListenerContainer container,
            Runnable invokeListener) {
        POLICY.set(policies.of(container));
        if (isFromCommit(thrown, batch, consumer)) {
            return ConsumerRecords.empty();
        }
        if (consumer instanceof RetryingConsumer retrying
                && Causes.failureOf(thrown).orElse(null) instanceof RecordFailure.Defect defect) {
            retrying.retryQueue()
                    .completeExcept(
                            batch.partitions(),
                            defect.unfinished(),
                            defect.all().stream()
                                    .map(RecordFailure.Defect::record)
                                    .toList());
            failedRecords().handle(defect.all(), retrying.retryQueue(), consumer);
            return ConsumerRecords.empty();
        }
        ConsumerRecords<K, V> remaining =
                super.handleBatchAndReturnRemaining(thrown, batch, consumer, container, invokeListener);
        var inOrder = new LinkedHashMap<TopicPartition, List<ConsumerRecord<K, V>>>();
        batch.partitions().stream()
                .filter(remaining.partitions()::contains)
                .forEach(partition -> inOrder.put(partition, remaining.records(partition)));
        return new ConsumerRecords<>(inOrder, Map.of());
    }

    @Override
    public void handleBatch(
            Exception thrown,
            ConsumerRecords<?, ?> batch,
            Consumer<?, ?> consumer,
            MessageListenerContainer container,
            Runnable invokeListener) {
        POLICY.set(policies.of(container));
        if (!isFromCommit(thrown, batch, consumer)) {
            super.handleBatch(thrown, batch, consumer, container, invokeListener);
        }
    }

    @Override
    public void handleOtherException(
            Exception thrown, Consumer<?, ?> consumer, MessageListenerContainer container, boolean batchListener) {
        if (consumer instanceof RetryingConsumer retrying) {
            retrying.retryQueue().redeliver();
        }
        if (thrown instanceof TypedConsumerFactory.MembershipEndedException) {
            // The health indicator then reports the stopped container, and ListenerMonitor restarts it.
            new CommonContainerStoppingErrorHandler().handleOtherException(thrown, consumer, container, batchListener);
            return;
        }
        super.handleOtherException(thrown, consumer, container, batchListener);
    }

    /// Only an aborted commit drops a poll here. Other failed commits look the same, and are harmless with an inbox.
    @Override
    boolean mayHaveDroppedPoll(Exception thrown) {
        return thrown instanceof TimeoutException || thrown instanceof WakeupException;
    }

    /// Creates a handler with the superclass's exception classification and back-off, which it does not expose.
    private FailedRecordHandler failedRecords() {
        return new FailedRecordHandler(
                recoverer,
                defect -> getExceptionMatcher().match(defect) && policy().isRetryable(defect),
                defect ->
                        Objects.requireNonNullElse(backOffs.apply(defect.record(), defect), SeekUtils.DEFAULT_BACK_OFF),
                getRetryListeners());
    }

    /// Whether only the offset commit failed. Spring would redeliver the handled batch, and finally dead-letter all
    /// its records. A listener's exception arrives wrapped, and a commit's does not. That of an interceptor is not
    /// wrapped either, but then the queue still has the batch.
    private static boolean isFromCommit(Exception thrown, ConsumerRecords<?, ?> batch, Consumer<?, ?> consumer) {
        return thrown instanceof KafkaException
                && !(consumer instanceof RetryingConsumer retrying
                        && retrying.retryQueue().hasDelivered(batch.partitions()));
    }
}
