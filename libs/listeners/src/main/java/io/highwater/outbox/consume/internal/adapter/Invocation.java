package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.batch.Delivery;
import io.highwater.outbox.consume.internal.endpoint.ListenerMethod;
import io.highwater.outbox.consume.internal.failure.NackException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.util.Assert;

/// One call of a listener method. It implements `Acknowledgment`, so that spring-kafka's adapter passes it on to the
/// converter and to the handler method, which need its other fields.
///
/// Thread-safety: any thread may acknowledge.
final class Invocation implements Acknowledgment {
    final Signature signature;
    final List<Delivery> deliveries;

    /// The exception of an earlier call. If present, the error handler gets it, and the method is not called.
    final @Nullable Exception earlierFailure;

    private @Nullable Exception failure;
    private @Nullable Duration nackSleep;
    private boolean acknowledged;
    private boolean ended;

    Invocation(Signature signature, List<Delivery> deliveries, @Nullable Exception earlierFailure) {
        this.signature = signature;
        this.deliveries = deliveries;
        this.earlierFailure = earlierFailure;
    }

    /// Only records the call. The offset is committed after the transaction in any case.
    @Override
    public synchronized void acknowledge() {
        acknowledged = true;
    }

    @Override
    public void acknowledge(int index) {
        acknowledge();
    }

    @Override
    public synchronized void nack(Duration sleep) {
        Assert.state(!ended, "nack() came after the listener had returned; return a CompletableFuture to delay that");
        Assert.isTrue(!sleep.isNegative(), "sleep cannot be negative");
        nackSleep = sleep;
    }

    /// Rolls back the whole batch, including the records before the index. They are then handled one by one.
    @Override
    public void nack(int index, Duration sleep) {
        nack(sleep);
    }

    synchronized boolean lacksAcknowledgment() {
        return signature.takesAcknowledgment() && !acknowledged && earlierFailure == null;
    }

    synchronized void failed(Exception thrown) {
        failure = thrown;
    }

    /// Ends the call, and throws if the transaction must be rolled back.
    synchronized void end() {
        ended = true;
        if (failure != null) {
            throw new MethodFailedException(signature.method(), failure);
        }
        if (nackSleep != null) {
            throw new NackException(nackSleep);
        }
    }

    /// A failure that has not yet been passed to the listener's error handler.
    @SuppressWarnings("serial")
    static final class MethodFailedException extends ListenerExecutionFailedException {
        final Exception thrown;

        MethodFailedException(ListenerMethod method, Exception thrown) {
            super("The listener %s threw an exception".formatted(method), thrown);
            this.thrown = thrown;
        }
    }
}
