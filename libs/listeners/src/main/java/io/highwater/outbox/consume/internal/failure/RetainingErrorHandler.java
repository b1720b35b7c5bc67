package io.highwater.outbox.consume.internal.failure;

import io.highwater.outbox.consume.internal.client.DelegatingConsumer;
import io.highwater.outbox.consume.internal.client.TypedConsumerFactory;
import io.highwater.outbox.consume.internal.position.OffsetResettingConsumer;
import io.highwater.outbox.consume.internal.retry.RetryingConsumer;
import java.time.Duration;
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
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.SeekUtils;
import org.springframework.util.backoff.BackOff;

/// Retains failed records, instead of fetching them again for each attempt. After a defect they wait in the consumer's
/// [RetryQueue], while it reads on. After an outage the container retains the batch and pauses, as Spring does it. No
/// offset is committed beyond a record that is neither handled nor recovered.
///
/// Thread-safety: each consumer's own thread, and its workers.
public final class RetainingErrorHandler extends DefaultErrorHandler {
    /// Short, so that a container can stop while the broker is down.
    private static final Duration LOOK_UP_TIMEOUT = Duration.ofSeconds(2);

    /// Spring does not tell the back-off function which container has failed.
    private static final ThreadLocal<RetryPolicy> POLICY = new ThreadLocal<>();

    private final ConsumerAwareRecordRecoverer recoverer;
    private final RetryPolicies policies;
    private BiFunction<ConsumerRecord<?, ?>, Exception, @Nullable BackOff> backOffs = (record, thrown) -> null;

    public RetainingErrorHandler(ConsumerAwareRecordRecoverer recoverer, RetryPolicies policies) {
        super(recoverer);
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

    /// For an untyped listener. The container acknowledges a waiting record, and the queue keeps the offset before it.
    @Override
    public boolean handleOne(
            Exception thrown,
            ConsumerRecord<?, ?> record,
            Consumer<?, ?> consumer,
            MessageListenerContainer container) {
        POLICY.set(policies.of(container));
        if (consumer instanceof RetryingConsumer retrying
                && !policy().isOutageOfAnyKind(thrown)
                && retrying.retryQueue().hold(record)) {
            failedRecords().handle(List.of(new RecordFailure.Defect(record, thrown)), retrying.retryQueue(), consumer);
            return true;
        }
        return super.handleOne(thrown, record, consumer, container);
    }

    /// For a worker, whose record is in the queue already.
    public void handleDefect(
            RecordFailure.Defect defect, RetryingConsumer consumer, MessageListenerContainer container) {
        POLICY.set(policies.of(container));
        failedRecords().handle(List.of(defect), consumer.retryQueue(), consumer);
    }

    /// For a worker, which waits for the end of the outage itself.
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

    /// The container acknowledges all records of the batch that precede the first one returned here. Spring regroups
    /// the remaining ones in a hash map, so their order is restored.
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

    /// After a rebalance the container commits between a poll and the listener. If that is broken off, it drops the
    /// polled records, and the position is beyond them. Other commits fail alike, and then records are read twice.
    /// The container also drops a poll whose interceptor fails before a Kafka transaction.
    @Override
    public void handleOtherException(
            Exception thrown, Consumer<?, ?> consumer, MessageListenerContainer container, boolean batchListener) {
        if (consumer instanceof RetryingConsumer retrying) {
            retrying.retryQueue().redeliver();
        }
        if (thrown instanceof TypedConsumerFactory.MembershipEndedException) {
            // Health then shows it, and Listeners starts it again.
            new CommonContainerStoppingErrorHandler().handleOtherException(thrown, consumer, container, batchListener);
            return;
        }
        var rewound = !(thrown instanceof TimeoutException
                || thrown instanceof WakeupException
                || thrown instanceof ExceptionWrappingInterceptor.InterceptorFailedException);
        while (!rewound && container.isRunning()) {
            rewound = seekToCommitted(consumer);
        }
        super.handleOtherException(thrown, consumer, container, batchListener);
    }

    /// By the rules of the superclass, which keeps them to itself.
    private FailedRecordHandler failedRecords() {
        return new FailedRecordHandler(
                recoverer,
                defect -> getExceptionMatcher().match(defect) && policy().isRetryable(defect),
                defect ->
                        Objects.requireNonNullElse(backOffs.apply(defect.record(), defect), SeekUtils.DEFAULT_BACK_OFF),
                getRetryListeners());
    }

    /// What a listener throws arrives wrapped. So this batch has taken effect, and only its offsets are to be committed
    /// again. Spring would deliver it once more, and in the end make dead letters of all its records. What a typed
    /// container's `BatchInterceptor` throws is not wrapped either, but then the queue still has the batch.
    private static boolean isFromCommit(Exception thrown, ConsumerRecords<?, ?> batch, Consumer<?, ?> consumer) {
        return thrown instanceof KafkaException
                && !(consumer instanceof RetryingConsumer retrying
                        && retrying.retryQueue().hasDelivered(batch.partitions()));
    }

    /// Returns false while the broker does not answer, or if partitions were lost meanwhile.
    private static boolean seekToCommitted(Consumer<?, ?> consumer) {
        try {
            var committed = consumer.committed(consumer.assignment(), LOOK_UP_TIMEOUT);
            for (var partition : consumer.assignment()) {
                var offset = committed.get(partition);
                if (offset == null) {
                    seekToFirstPolled(consumer, partition);
                } else {
                    consumer.seek(partition, offset);
                }
            }
            return true;
        } catch (TimeoutException | WakeupException | IllegalStateException e) {
            return false;
        }
    }

    /// Where nothing is known about the polls, only the beginning of the log is sure to lose no record.
    private static void seekToFirstPolled(Consumer<?, ?> consumer, TopicPartition partition) {
        DelegatingConsumer.unwrap(consumer, OffsetResettingConsumer.class)
                .ifPresentOrElse(
                        resetting ->
                                resetting.firstPolled(partition).ifPresent(first -> consumer.seek(partition, first)),
                        () -> consumer.seekToBeginning(List.of(partition)));
    }
}
