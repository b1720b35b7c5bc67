package io.highwater.outbox.consume.internal.retry;

import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.AcknowledgingConsumerAwareMessageListener;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.adapter.AsyncRepliesAware;
import org.springframework.kafka.listener.adapter.FilteringMessageListenerAdapter;
import org.springframework.kafka.support.Acknowledgment;

/// Lets an untyped listener of single records use a [RetryQueue]. Its container goes on with the records of a poll
/// after one has failed, so this filters out those that the [HoldingInterceptor] has held back.
///
/// Thread-safety: any consumer's thread.
public final class RetryingRecordListener<K, V> extends FilteringMessageListenerAdapter<K, V> {
    private static final Set<AckMode> MANUAL = Set.of(AckMode.MANUAL, AckMode.MANUAL_IMMEDIATE);

    private RetryingRecordListener(AcknowledgingConsumerAwareMessageListener<K, V> delegate) {
        super(delegate, record -> HoldingInterceptor.holds());
    }

    /// Does nothing to a listener of batches, or to one with asynchronous results. Without a queue, it has no effect.
    @SuppressWarnings("unchecked")
    public static <K, V> void install(AbstractMessageListenerContainer<K, V> container) {
        var listener = container.getContainerProperties().getMessageListener();
        if (!(listener instanceof AcknowledgingConsumerAwareMessageListener<?, ?> records)
                || (listener instanceof AsyncRepliesAware replies && replies.isAsyncReplies())) {
            return;
        }
        container.setRecordInterceptor(new HoldingInterceptor<>(container.getRecordInterceptor()));
        container.setupMessageListener(
                new RetryingRecordListener<>((AcknowledgingConsumerAwareMessageListener<K, V>) records));
    }

    /// False if the application has replaced a part since, or decides itself when a record is done. False too if it
    /// counts attempts by a header, which only Spring's blocking retries set.
    public static boolean isActiveIn(AbstractMessageListenerContainer<?, ?> container) {
        var properties = container.getContainerProperties();
        return properties.getMessageListener() instanceof RetryingRecordListener
                && container.getRecordInterceptor() instanceof HoldingInterceptor
                && !MANUAL.contains(properties.getAckMode())
                && !properties.isAsyncAcks()
                && !properties.isDeliveryAttemptHeader();
    }

    @Override
    public void onMessage(
            ConsumerRecord<K, V> record, @Nullable Acknowledgment acknowledgment, @Nullable Consumer<?, ?> consumer) {
        super.onMessage(record, acknowledgment, consumer);
        // With AckMode.RECORD, the container commits before it tells the interceptor.
        if (consumer instanceof RetryingConsumer retrying) {
            retrying.retryQueue().completeThrough(record);
        }
    }
}
