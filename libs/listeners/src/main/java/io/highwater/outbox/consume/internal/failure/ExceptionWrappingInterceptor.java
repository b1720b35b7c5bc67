package io.highwater.outbox.consume.internal.failure;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.CompositeBatchInterceptor;
import org.springframework.kafka.listener.ListenerExecutionFailedException;

/// Wraps the exceptions of an untyped listener's batch interceptor. Otherwise the [RetainingErrorHandler] would treat
/// them as consumer failures, and continue after a batch that the listener has not received.
public final class ExceptionWrappingInterceptor<K, V> extends CompositeBatchInterceptor<K, V> {
    private ExceptionWrappingInterceptor(BatchInterceptor<K, V> delegate) {
        super(delegate);
    }

    public static <K, V> void install(AbstractMessageListenerContainer<K, V> container) {
        var interceptor = container.getBatchInterceptor();
        if (interceptor != null && container.getCommonErrorHandler() instanceof RetainingErrorHandler) {
            container.setBatchInterceptor(new ExceptionWrappingInterceptor<>(interceptor));
        }
    }

    @Override
    public @Nullable ConsumerRecords<K, V> intercept(ConsumerRecords<K, V> records, Consumer<K, V> consumer) {
        try {
            return super.intercept(records, consumer);
        } catch (Exception e) { // Kotlin also throws checked exceptions here.
            throw new InterceptorFailedException(e);
        }
    }

    @SuppressWarnings("serial")
    static final class InterceptorFailedException extends ListenerExecutionFailedException {
        InterceptorFailedException(Exception cause) {
            super("The batch interceptor threw an exception", cause);
        }
    }
}
