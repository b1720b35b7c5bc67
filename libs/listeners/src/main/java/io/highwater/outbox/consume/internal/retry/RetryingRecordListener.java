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

/// Lets an untyped record listener use a [RetryQueue]. Its container continues with the rest of a poll after a record
/// has failed, so this adapter filters out the records that the [HoldingInterceptor] has held back.
///
/// Thread-safety: any consumer's thread.
public final class RetryingRecordListener<K, V> extends FilteringMessageListenerAdapter<K, V> {
    private static final Set<AckMode> MANUAL = Set.of(AckMode.MANUAL, AckMode.MANUAL_IMMEDIATE);

    private RetryingRecordListener(AcknowledgingConsumerAwareMessageListener<K, V> delegate) {
        super(delegate, record -> HoldingInterceptor.holds());
    }

    /// Wraps the container's listener, unless it is a batch or asynchronous one. Has no effect without a queue.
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

    /// Whether the container can use the queue. It cannot if the application has replaced the listener or
    /// interceptor, acknowledges records itself, or uses the delivery attempt header, which only Spring's blocking
    /// retries set.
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
        // With AckMode.RECORD, the container commits before it calls the interceptor's success().
        if (consumer instanceof RetryingConsumer retrying) {
            retrying.retryQueue().completeThrough(record);
        }
    }
}
