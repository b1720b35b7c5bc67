package io.highwater.listeners.internal.retry;

import io.highwater.listeners.internal.transaction.HandlerTimeoutException;
import io.highwater.outbox.internal.outage.Failure;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.springframework.util.backoff.BackOffExecution;

/// The failures of one record. It decides how long the record waits after each, and when it becomes a dead letter.
///
/// Times are nanoseconds of a monotonic clock.
///
/// Thread-safety: none.
public final class Attempts {
    private static final RetryPolicy.Delays CONFLICT_DELAYS =
            new RetryPolicy.Delays(Duration.ofMillis(10), 2, Duration.ofMillis(500), Duration.ZERO);

    /// Conflicts that use up no attempt. A message that always conflicts, as with a stale version, must still end.
    private static final int FREE_CONFLICTS = 200;

    /// Handler timeouts that make a dead letter whatever attempts are left, because each takes a worker for long.
    private static final int MAX_TIMEOUTS = 3;

    /// How long an outage lasts before other records are tried, to see if it concerns them too.
    private static final Duration BEFORE_TRIALS = Duration.ofSeconds(10);

    /// How long a likely outage may go on while other records succeed: if it concerns only this record, and if it
    /// concerns several, as when a server is down that only some messages need.
    private static final Duration PATIENCE_ALONE = Duration.ofMinutes(1);

    private static final Duration PATIENCE_AMONG_OTHERS = Duration.ofHours(1);

    private final RetryPolicy policy;
    private final boolean hasConcurrentKeys;
    private final BackOffExecution backOff;
    private final BackOffExecution conflictBackOff = CONFLICT_DELAYS.backOff().start();
    private int used;
    private int conflicts;
    private int timeouts;
    private @Nullable Outage outage;

    /// @param reservesWorker whether a worker stays free for the record, which keeps others from meeting the same cause
    public record Wait(Duration delay, boolean reservesWorker) {}

    /// An unbroken series of failures that are outages.
    private static final class Outage {
        private final BackOffExecution backOff =
                RetryPolicy.Delays.DEFAULT.backOff().start();
        private final long sinceNs;
        private final boolean isOwn;
        private int failures;
        private long aloneSinceNs;
        private OptionalLong overtakenNs = OptionalLong.empty();

        Outage(long sinceNs, boolean isOwn) {
            this.sinceNs = sinceNs;
            this.isOwn = isOwn;
        }
    }

    /// @param hasConcurrentKeys whether the listener's own handlers can conflict with each other
    public Attempts(RetryPolicy policy, boolean hasConcurrentKeys) {
        this.policy = policy;
        this.hasConcurrentKeys = hasConcurrentKeys;
        this.backOff = policy.delays().backOff().start();
    }

    /// Returns the number of attempts that the record has used up.
    public int used() {
        return used;
    }

    /// Notes a failure, and returns the wait before the next call, or empty for a dead letter.
    ///
    /// @param isAlone whether no other record waits for the end of an outage
    public Optional<Wait> failed(RecordFailure failure, boolean isAlone, long nowNs) {
        if (failure.isOutage()) {
            return inOutage(failure, isAlone, nowNs);
        }
        outage = null;
        var cause = Causes.causeOf(failure);
        if (cause instanceof NackException nack) {
            return Optional.of(new Wait(nack.sleep(), false));
        }
        if (isFreeConflict(cause) && conflicts < FREE_CONFLICTS) {
            conflicts++;
            return waitFor(conflictBackOff, true);
        }
        used++;
        timeouts += cause instanceof HandlerTimeoutException ? 1 : 0;
        return used < policy.attemptsAfter(cause) && timeouts < MAX_TIMEOUTS
                ? waitFor(backOff, false)
                : Optional.empty();
    }

    /// A serialization failure can come from the libraries' own tables, whatever the handler does.
    private boolean isFreeConflict(Throwable cause) {
        return Failure.isSerializationFailure(cause)
                || (hasConcurrentKeys && Causes.isConflict(cause) && policy.isRetryable(cause));
    }

    private Optional<Wait> inOutage(RecordFailure failure, boolean isAlone, long nowNs) {
        var isOwn = failure.concernsAll();
        if (outage == null || outage.isOwn != isOwn) {
            outage = new Outage(nowNs, isOwn);
        }
        outage.failures++;
        var overtakenNs = outage.overtakenNs.orElse(nowNs);
        outage.aloneSinceNs = isAlone && isOvertaken() ? Math.max(outage.aloneSinceNs, overtakenNs) : nowNs;
        var isOfTheMessage = failure.kind() == RecordFailure.Kind.LIKELY_OUTAGE
                && outage.failures >= policy.attempts()
                && (nowNs - outage.aloneSinceNs >= PATIENCE_ALONE.toNanos()
                        || nowNs - overtakenNs >= PATIENCE_AMONG_OTHERS.toNanos());
        var reservesWorker = !isOvertaken() && failure.kind() != RecordFailure.Kind.TENANT_OUTAGE;
        return isOfTheMessage ? Optional.empty() : waitFor(outage.backOff, reservesWorker);
    }

    private static Optional<Wait> waitFor(BackOffExecution delays, boolean reservesWorker) {
        return Optional.of(new Wait(Duration.ofMillis(delays.nextBackOff()), reservesWorker));
    }

    /// Whether another record has succeeded during this one's outage.
    public boolean isOvertaken() {
        return outage != null && outage.overtakenNs.isPresent();
    }

    /// Whether another record should be tried, because this one may be the only one that fails.
    ///
    /// @param isPartial whether an earlier trial has shown that only some records meet an outage
    public boolean wantsTrial(boolean isPartial, long nowNs) {
        return outage != null
                && !outage.isOwn
                && !isOvertaken()
                && (isPartial || nowNs - outage.sinceNs >= BEFORE_TRIALS.toNanos());
    }

    /// Notes that another record has succeeded, and returns whether this one must give up its worker.
    ///
    /// @param otherStartNs the start of the other's call. One that began before the outage shows nothing
    public boolean overtake(long otherStartNs, long nowNs) {
        if (outage == null || outage.isOwn || otherStartNs < outage.sinceNs) {
            return false;
        }
        outage.overtakenNs = OptionalLong.of(nowNs);
        return true;
    }
}
