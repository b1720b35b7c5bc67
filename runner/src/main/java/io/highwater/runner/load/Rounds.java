package io.highwater.runner.load;

import io.highwater.runner.workload.Wording;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.Supplier;

/// The work of a load test, which is offered in rounds at one rate each.
public interface Rounds {
    Wording wording();

    /// Offers work at a rate, and returns when all of it has ended.
    ///
    /// @param usage samples what the processes have used
    Round run(int rate, Duration duration, Supplier<ResourceUsage> usage) throws InterruptedException;

    /// Prints what is known of all rounds together, and returns 0 unless an effect was lost or doubled.
    int conclude(PrintStream out) throws InterruptedException;
}
