package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.client.NonCommittingConsumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;

/// The consumer for handlers and interceptors. Its calls wait for any poll of the [GroupKeepAlive]. It skips commits,
/// which would pass records whose transaction can still fail; the container commits the offsets afterwards.
public final class HandlerConsumer extends NonCommittingConsumer<Object, Object> {
    private final Object lock = GroupKeepAlive.lock();

    /// Must be called on the thread that calls the handlers.
    @SuppressWarnings("unchecked")
    public HandlerConsumer(Consumer<?, ?> consumer) {
        super((Consumer<Object, Object>) consumer);
    }

    @Override
    protected <T> T call(Supplier<T> forwarded) {
        synchronized (lock) {
            return forwarded.get();
        }
    }
}
