package io.highwater.outbox;

import io.highwater.outbox.internal.outage.Failure;

/// Tells an outage of PostgreSQL or Kafka from a defect, for an application's own background work.
public final class Outages {
    private Outages() {}

    /// Whether the exception or one of its causes says that the database or the broker is down or overloaded, or that
    /// a transaction has lost a conflict. The same work is then likely to succeed later.
    public static boolean isOutage(Throwable thrown) {
        return Failure.of(thrown) == Failure.INFRASTRUCTURE;
    }

    /// Runs work that is repeated soon, such as a `@Scheduled` poll, and returns normally if an outage fails it. Health
    /// names the outage, and the work would log a stack trace for each run. Any other exception is thrown.
    public static void skipDuringOutage(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            if (!isOutage(e)) {
                throw e;
            }
        }
    }
}
