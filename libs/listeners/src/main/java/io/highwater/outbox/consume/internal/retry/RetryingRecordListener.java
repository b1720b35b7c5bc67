package io.highwater.outbox.consume.internal.retry;

import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.AcknowledgingConsumerAwareMessageListener;
import org.springframework.kafka.listener.CompositeRecordInterceptor;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.listener.adapter.AbstractDelegatingMessageListenerAdapter;
import org.springframework.kafka.listener.adapter.AsyncRepliesAware;
import org.springframework.kafka.support.Acknowledgment;

/// Lets an untyped listener of single records use a [RetryQueue]. Its container goes on with the records of a poll
/// after one has failed, so an interceptor holds back those of a waiting key, and this listener tells which are done.
///
/// Thread-safety: any consumer's thread.
public final class RetryingRecordListener<K, V>
        extends AbstractDelegatingMessageListenerAdapter<AcknowledgingConsumerAwareMessageListener<K, V>>
        implements AcknowledgingConsumerAwareMessageListener<K, V> {
    private static final Set<AckMode> MANUAL = Set.of(AckMode.MANUAL, AckMode.MANUAL_IMMEDIATE);

    private final RecordInterceptor<K, V> interceptor;

    private RetryingRecordListener(
            AcknowledgingConsumerAwareMessageListener<K, V> delegate, RecordInterceptor<K, V> interceptor) {
        super(delegate);
        this.interceptor = interceptor;
    }

    /// Does nothing to a listener of batches, or to one with asynchronous results. Without a queue, it has no effect.
    @SuppressWarnings("unchecked")
    public static <K, V> void install(AbstractMessageListenerContainer<K, V> container) {
        var listener = container.getContainerProperties().getMessageListener();
        if (!(listener instanceof AcknowledgingConsumerAwareMessageListener<?, ?> records)
                || (listener instanceof AsyncRepliesAware replies && replies.isAsyncReplies())) {
            return;
        }
        RecordInterceptor<K, V> holdBack = (record, consumer) ->
                consumer instanceof RetryQueue.Owner owner && owner.retryQueue().holdIfKeyWaits(record) ? null : record;
        var own = container.getRecordInterceptor();
        var interceptor = own == null ? holdBack : new CompositeRecordInterceptor<>(holdBack, own);
        container.setRecordInterceptor(interceptor);
        container.setupMessageListener(
                new RetryingRecordListener<>((AcknowledgingConsumerAwareMessageListener<K, V>) records, interceptor));
    }

    /// False if the application has replaced a part since, or decides itself when a record is done. False too if it
    /// counts attempts by a header, which only Spring's blocking retries set.
    public static boolean isActiveIn(AbstractMessageListenerContainer<?, ?> container) {
        var properties = container.getContainerProperties();
        return properties.getMessageListener() instanceof RetryingRecordListener<?, ?> listener
                && listener.interceptor.equals(container.getRecordInterceptor())
                && !MANUAL.contains(properties.getAckMode())
                && !properties.isAsyncAcks()
                && !properties.isDeliveryAttemptHeader();
    }

    @Override
    public void onMessage(
            ConsumerRecord<K, V> record, @Nullable Acknowledgment acknowledgment, @Nullable Consumer<?, ?> consumer) {
        delegate.onMessage(record, acknowledgment, consumer);
        if (consumer instanceof RetryQueue.Owner owner) {
            owner.retryQueue().completeThrough(record);
        }
    }
}
