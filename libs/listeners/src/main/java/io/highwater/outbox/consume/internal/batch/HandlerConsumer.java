package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.client.NonCommittingConsumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;

/// The consumer as handlers and interceptors get it. It waits for a poll of the [GroupKeepAlive]. It does not commit,
/// because the offsets would pass records whose transaction can still fail; the container commits them afterwards.
public final class HandlerConsumer extends NonCommittingConsumer<Object, Object> {
    private final Object lock = GroupKeepAlive.lock();

    /// To be called by the thread that calls the handlers.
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
