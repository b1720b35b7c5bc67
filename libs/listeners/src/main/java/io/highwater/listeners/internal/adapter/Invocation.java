package io.highwater.listeners.internal.adapter;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.endpoint.ListenerMethod;
import io.highwater.listeners.internal.retry.Causes;
import io.highwater.listeners.internal.retry.NackException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.messaging.MessagingException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/// One call of a listener method. It implements `Acknowledgment`, so that spring-kafka's adapter passes it on to the
/// converter and to the handler method, which need its other fields.
///
/// Thread-safety: any thread may acknowledge.
final class Invocation implements Acknowledgment {
    /// How long another thread may take to acknowledge, once the method has returned. The worker waits meanwhile.
    private static final Duration ACKNOWLEDGMENT_TIMEOUT = Duration.ofSeconds(5);

    final Signature signature;
    final int attempt;
    final List<Delivery> deliveries;

    /// The exception of an earlier call. If present, the error handler gets it, and the method is not called.
    final @Nullable Exception earlierFailure;

    private final int callbacksBefore;
    private @Nullable Exception failure;
    private @Nullable Exception committedFailure;
    private @Nullable Duration nackSleep;
    private boolean acknowledged;
    private boolean ended;

    Invocation(Signature signature, List<Delivery> deliveries, int attempt, @Nullable Exception earlierFailure) {
        this.attempt = attempt;
        this.callbacksBefore = signature.takesAcknowledgment() ? callbacks() : 0;
        this.signature = signature;
        this.deliveries = deliveries;
        this.earlierFailure = earlierFailure;
    }

    /// Only records the call. The offset is committed after the transaction in any case.
    @Override
    public synchronized void acknowledge() {
        acknowledged = true;
        notifyAll();
    }

    @Override
    public void acknowledge(int index) {
        acknowledge();
    }

    @Override
    public synchronized void nack(Duration sleep) {
        Assert.state(!ended, "nack() came too late: return a CompletableFuture to keep the message open");
        Assert.isTrue(!sleep.isNegative(), "sleep cannot be negative");
        nackSleep = sleep;
        notifyAll();
    }

    /// Rolls back the whole batch, including the records before the index. They are then handled one by one.
    @Override
    public void nack(int index, Duration sleep) {
        nack(sleep);
    }

    synchronized void failed(Exception thrown) {
        failure = thrown;
    }

    /// Notes and returns whether the transaction commits despite the method's exception. It does not if an argument
    /// could not be resolved, or if the exception may have left other messages of a list unhandled.
    synchronized boolean commitsDespite(Exception thrown) {
        var commits = deliveries.size() == 1
                && !(thrown instanceof MessagingException || thrown instanceof NackException)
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
        awaitAcknowledgment();
        ended = true;
        if (failure != null) {
            throw new MethodFailedException(signature.method(), failure);
        }
        if (nackSleep != null) {
            throw new NackException(nackSleep);
        }
        if (lacksAcknowledgment()) {
            throw new IllegalStateException(
                    "The listener %s has returned without acknowledge()".formatted(signature.method()));
        }
    }

    private void awaitAcknowledgment() {
        var endNs = System.nanoTime() + ACKNOWLEDGMENT_TIMEOUT.toNanos();
        try {
            while (lacksAcknowledgment() && endNs - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNs - System.nanoTime());
            }
        } catch (InterruptedException e) { // the handler timeout
            Thread.currentThread().interrupt();
        }
    }

    /// Whether the method has returned normally, and has not said what becomes of its message. If it has registered
    /// a callback, that may acknowledge after the commit, so the commit cannot wait for it.
    private boolean lacksAcknowledgment() {
        return signature.takesAcknowledgment()
                && !acknowledged
                && callbacks() == callbacksBefore
                && Stream.of(nackSleep, failure, earlierFailure, committedFailure)
                        .allMatch(Objects::isNull);
    }

    private static int callbacks() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                ? TransactionSynchronizationManager.getSynchronizations().size()
                : 0;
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
