package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.batch.Delivery;
import io.highwater.outbox.consume.internal.endpoint.ListenerMethod;
import io.highwater.outbox.consume.internal.failure.Causes;
import io.highwater.outbox.consume.internal.failure.NackException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.messaging.MessagingException;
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
    private @Nullable Exception committedFailure;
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
        return signature.takesAcknowledgment() && !acknowledged && earlierFailure == null && committedFailure == null;
    }

    synchronized void failed(Exception thrown) {
        failure = thrown;
    }

    /// Notes and returns whether the transaction commits despite the method's exception. It does not if an argument
    /// could not be resolved, or if the exception may have left other messages of a list unhandled.
    synchronized boolean commitsDespite(Exception thrown) {
        var commits = deliveries.size() == 1
                && !(thrown instanceof MessagingException)
                && signature.transaction().commitsDespite(thrown);
        committedFailure = commits ? thrown : null;
        return commits;
    }

    /// Returns the exception despite which the transaction commits, if it is the cause of the adapter's.
    synchronized Optional<Exception> committedFailureIn(Exception ofAdapter) {
        return Optional.ofNullable(committedFailure)
                .filter(thrown -> Causes.causes(ofAdapter).anyMatch(thrown::equals));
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
