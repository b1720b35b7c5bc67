package io.highwater.testing.sql;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.LinkedHashSet;

/// Asserts the database round trips of test code, using the metrics of a service with `highwater.jdbc.metrics`.
///
/// @param roundTrips   the number of round trips, counted at the socket
/// @param transactions the number of transactions, including read-only ones
public record Trips(long roundTrips, long transactions) {
    /// Number of uncounted runs, because the driver prepares a statement on the server at its fifth use.
    private static final int WARM_UP_RUNS = 6;

    private static final int MAX_RUNS = 100;

    /// Repeats `work` until a run has exactly these counts. A clean-up, a poll or the pool's check of an idle
    /// connection adds round trips to some runs, and on a busy machine to most.
    ///
    /// @throws AssertionError if no run matches
    public void assertTakenBy(MeterRegistry meters, Runnable work) {
        for (var run = 0; run < WARM_UP_RUNS; run++) {
            work.run();
        }
        var seen = new LinkedHashSet<Trips>();
        for (var run = 0; run < MAX_RUNS && !seen.contains(this); run++) {
            var before = soFar(meters);
            work.run();
            var after = soFar(meters);
            seen.add(new Trips(after.roundTrips - before.roundTrips, after.transactions - before.transactions));
        }
        if (!seen.contains(this)) {
            throw new AssertionError("expected %s, but the runs took %s".formatted(this, seen));
        }
    }

    private static Trips soFar(MeterRegistry meters) {
        return new Trips(count(meters, "highwater.jdbc.round.trips"), count(meters, "highwater.jdbc.transactions"));
    }

    private static long count(MeterRegistry meters, String name) {
        return (long) meters.get(name).functionCounter().count();
    }
}
