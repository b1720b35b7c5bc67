package io.highwater.listeners.internal.retry;

import io.highwater.outbox.internal.outage.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ExceptionDepthComparator;
import org.springframework.util.ExceptionTypeFilter;
import org.springframework.util.backoff.ExponentialBackOff;

/// The number of attempts and the back-off for a listener's records.
///
/// @param attempts the number of calls of a failing handler before the message becomes a dead letter
/// @param notRetryable exceptions that cause a dead letter without a retry
/// @param outages exceptions for which the listener waits indefinitely
public record RetryPolicy(
        int attempts,
        Delays delays,
        List<Class<? extends Throwable>> notRetryable,
        List<Class<? extends Throwable>> outages) {
    /// The parameters of Spring's `ExponentialBackOff`.
    public record Delays(Duration initial, double multiplier, Duration max, Duration jitter) {
        public static final Delays DEFAULT =
                new Delays(Duration.ofMillis(200), 2, Duration.ofSeconds(5), Duration.ZERO);

        public ExponentialBackOff backOff() {
            var backOff = new ExponentialBackOff(initial.toMillis(), multiplier);
            backOff.setMaxInterval(max.toMillis());
            backOff.setJitter(jitter.toMillis());
            return backOff;
        }
    }

    public RetryPolicy(int attempts) {
        this(attempts, Delays.DEFAULT, List.of(), List.of());
    }

    /// Whether the exception's closest match is in [#outages].
    public boolean isOutage(@Nullable Throwable thrown) {
        return closestMatch(thrown).filter(outages::contains).isPresent();
    }

    /// Returns false if the exception's closest match is in [#notRetryable].
    public boolean isRetryable(@Nullable Throwable thrown) {
        return closestMatch(thrown).filter(notRetryable::contains).isEmpty();
    }

    /// Returns the nearest listed class or superclass of the outermost cause that has one.
    private Optional<Class<? extends Throwable>> closestMatch(@Nullable Throwable thrown) {
        var listed = Stream.concat(notRetryable.stream(), outages.stream()).toList();
        var filter = new ExceptionTypeFilter(listed, List.of(), false);
        return Causes.causes(Causes.causeOf(thrown))
                .filter(cause -> !(cause instanceof NackException) && filter.match(cause.getClass()))
                .findFirst()
                .map(cause -> ExceptionDepthComparator.findClosestMatch(listed, cause));
    }

    /// Returns the number of attempts that a record has if it fails in this way.
    long attemptsAfter(Throwable cause) {
        if (Causes.isUndecodable(cause) || !isRetryable(cause)) {
            return 1;
        }
        // A deadlock, a timeout or a lost connection is often transient.
        return Failure.of(cause) == Failure.INFRASTRUCTURE ? 2L * attempts : attempts;
    }
}
