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

/// One call of a listener's method. spring-kafka's adapter passes it as the `Acknowledgment` to the converter and to
/// the handler method, which need the rest of it.
///
/// Thread-safety: any thread may acknowledge.
final class Invocation implements Acknowledgment {
    final Signature signature;
    final List<Delivery> deliveries;

    /// What an earlier call has thrown. If there is one, it goes to the error handler, and the method is not called.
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

    /// The offset is committed after the transaction in any case.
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

    /// The records before the index are rolled back too, and are then handled one by one.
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

    /// Throws if the transaction must be rolled back.
    synchronized void end() {
        ended = true;
        if (failure != null) {
            throw new MethodFailedException(signature.method(), failure);
        }
        if (nackSleep != null) {
            throw new NackException(nackSleep);
        }
    }

    /// A failure that the listener's error handler has not seen yet.
    @SuppressWarnings("serial")
    static final class MethodFailedException extends ListenerExecutionFailedException {
        final Exception thrown;

        MethodFailedException(ListenerMethod method, Exception thrown) {
            super("The listener %s threw an exception".formatted(method), thrown);
            this.thrown = thrown;
        }
    }
}
