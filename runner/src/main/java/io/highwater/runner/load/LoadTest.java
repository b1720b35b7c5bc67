package io.highwater.runner.load;

import io.highwater.runner.directory.RunDirectory;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Measures latency and resource usage at a given rate, or at a low, a high and the maximum sustainable rate.
///
/// @param platform the platform whose processes are measured; empty if this runner did not start it
/// @param duration how long work is offered at each rate
public record LoadTest(Rounds rounds, Optional<RunDirectory> platform, PrintStream out, Duration duration) {
    private static final int LOW = 20;
    private static final int BUSY = 100;
    private static final int WARM_UP_SECONDS = 15;

    /// Returns 0 only if every accepted unit was done. The search for the maximum rate must overload the platform, and
    /// so tolerates rejected units.
    ///
    /// @param rate units per second; 0 to search for the maximum rate
    public int run(int rate) throws InterruptedException {
        var isTooMuch = false;
        if (rate > 0) {
            var round = round(rate, duration);
            report(round);
            isTooMuch = round.rejected() > 0;
        } else {
            findHighestRate();
        }
        return Math.max(rounds.conclude(out), isTooMuch ? 1 : 0);
    }

    private void findHighestRate() throws InterruptedException {
        out.println("warming up");
        round(LOW, Duration.ofSeconds(WARM_UP_SECONDS));
        report(round(LOW, duration));
        var highest = round(BUSY, duration);
        report(highest);
        if (highest.isSustained()) {
            for (var next = faster(highest); next.isSustained(); next = faster(highest)) {
                highest = next;
            }
        } else {
            while (!highest.isSustained() && highest.rate() > 1) {
                highest = round(Math.max(1, Math.min(highest.rate() * 4 / 5, highest.throughput())), duration);
            }
        }
        out.printf(
                "%nThe highest rate that lasts is about %s a second.%n",
                rounds.wording().count(highest.rate()));
        report(highest);
    }

    private Round faster(Round than) throws InterruptedException {
        return round(than.rate() * 5 / 4, duration);
    }

    private Round round(int rate, Duration length) throws InterruptedException {
        out.printf("%n%s a second for %s seconds: ", rounds.wording().count(rate), length.toSeconds());
        out.flush();
        var round = rounds.run(rate, length, () -> ResourceUsage.of(platform));
        out.println(outcome(round));
        return round;
    }

    private String outcome(Round round) {
        String done = rounds.wording().done();
        if (round.isSustained()) {
            return done + " as they came";
        }
        var outcome = "too many, %s a second were %s".formatted(round.throughput(), done);
        if (round.refused() > 0) {
            outcome += ", %s were refused by admission control".formatted(round.refused());
        }
        return round.rejected() == 0
                ? outcome
                : "%s, %s took too long and were rejected".formatted(outcome, round.rejected());
    }

    private void report(Round round) {
        round.times().forEach(this::print);
        if (!round.after().byProcess().isEmpty()) {
            out.printf(
                    "%-46s %13s %17s%n",
                    "", "memory", "CPU for " + rounds.wording().any());
        }
        round.after().byProcess().forEach((process, share) -> {
            if (share.isMeasured()) {
                out.printf(
                        Locale.ROOT,
                        "%-46s %10s MB %14.1f ms%n",
                        process,
                        share.memoryMb(),
                        round.after().cpuSince(round.before(), process).toNanos() / 1e6 / round.accepted());
            }
        });
        new Counts(round.before(), round.after(), round.accepted(), rounds.wording()).print(out);
    }

    private void print(String what, List<Duration> times) {
        var sorted = times.stream().sorted().toList();
        out.printf(
                "%-46s p50 %6s ms   p99 %6s ms   max %6s ms%n",
                what,
                percentile(sorted, 50).toMillis(),
                percentile(sorted, 99).toMillis(),
                sorted.getLast().toMillis());
    }

    private static Duration percentile(List<Duration> sorted, int percent) {
        return sorted.get(Math.min(sorted.size() - 1, sorted.size() * percent / 100));
    }
}
