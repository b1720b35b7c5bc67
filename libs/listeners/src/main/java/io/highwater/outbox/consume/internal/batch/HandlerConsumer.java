package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.client.ConsumerAdvice;
import io.highwater.outbox.consume.internal.retry.RetryQueue;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.apache.kafka.clients.consumer.Consumer;

/// The consumer as handlers and interceptors get it. It waits for a poll of the [GroupKeepAlive]. It does not commit,
/// because the offsets would pass records whose transaction can still fail; the container commits them afterwards.
public final class HandlerConsumer {
    private HandlerConsumer() {}

    /// To be called by the consumer's thread.
    @SuppressWarnings("unchecked")
    public static Consumer<Object, Object> of(Consumer<?, ?> consumer) {
        var lock = GroupKeepAlive.lock();
        var interfaces = consumer instanceof RetryQueue.Owner
                ? new Class<?>[] {Consumer.class, RetryQueue.Owner.class}
                : new Class<?>[] {Consumer.class};
        return (Consumer<Object, Object>) Proxy.newProxyInstance(
                HandlerConsumer.class.getClassLoader(), interfaces, (proxy, method, arguments) -> {
                    if (ConsumerAdvice.isCommit(method)) {
                        return null;
                    }
                    synchronized (lock) {
                        try {
                            return method.invoke(consumer, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getTargetException();
                        }
                    }
                });
    }
}
