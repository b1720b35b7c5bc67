package io.highwater.runner.shop.chaos;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.launch.ExternalApplication;
import io.highwater.runner.shop.demo.ShopClient;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/// Injects faults into the processes while placing orders at a steady rate, and then checks the platform's guarantees.
/// Requires a local platform that receives no other orders.
public final class ChaosExperiment {
    private final RunDirectory directory;
    private final PrintStream out;
    private final long seed;
    private final int perSecond;
    private final Duration duration;

    /// @param seed determines which fault hits which process, and when
    /// @param perSecond orders per second
    public ChaosExperiment(RunDirectory directory, PrintStream out, long seed, int perSecond, Duration duration) {
        this.directory = directory;
        this.out = out;
        this.seed = seed;
        this.perSecond = perSecond;
        this.duration = duration;
    }

    /// Runs the experiment, and returns 0 only if every invariant holds.
    public int run() throws InterruptedException {
        // The console is spared: no invariant depends on it, and users watch the experiment in it.
        var processes = directory.processes().stream()
                .filter(process -> !process.equals(Ports.CONSOLE))
                .toList();
        if (directory.runner().isEmpty() || processes.isEmpty()) {
            throw new PlatformException(
                    "no platform runs in %s; './highwater up --detach' starts one".formatted(directory.root()));
        }
        ExternalApplication.requireJoined(directory, Set.of(Ports.CONSOLE));
        out.printf(
                "%s orders a second; '--seconds %s --seed %s' does the same to the same processes again: %s%n",
                perSecond, duration.toSeconds(), seed, String.join(", ", processes));
        if (processes.contains(ProcessLayout.HOST)) {
            out.println(directory.layout().hostNote());
        }
        var shop = new ShopClient(Addresses.ofAnyInstanceIn(directory));
        var run = Long.toString(Instant.now().getEpochSecond(), Character.MAX_RADIX);
        var customers = new OrderWorkload(shop, run);
        var checker = new InvariantChecker(shop, directory.kafkaClient(directory.ports()));
        customers.moveIn(run);
        checker.open();

        var begin = Instant.now();
        var withDatabase = processes.stream()
                .filter(process -> process.equals(ProcessLayout.HOST)
                        || Instance.named(process).hasDatabase())
                .toList();
        var injector = new FaultInjector(
                directory, new FaultSchedule(processes, withDatabase, seed, duration), text -> say(begin, text));
        var orders = Thread.ofVirtual().unstarted(() -> order(customers, injector));
        var failure = new AtomicReference<Throwable>();
        orders.setUncaughtExceptionHandler((_, thrown) -> failure.set(thrown));
        orders.start();
        injector.inject(begin, duration);
        orders.join();
        if (failure.get() != null) {
            throw new PlatformException(String.valueOf(failure.get().getMessage()), failure.get());
        }

        say(
                begin,
                "%s orders are placed; looking at what became of them"
                        .formatted(customers.placed().size()));
        var verdicts = checker.check(customers.placed(), customers.names());
        return report(customers, injector, checker, verdicts);
    }

    private void order(OrderWorkload customers, FaultInjector injector) {
        try {
            customers.orderWhile(_ -> !injector.isDone(), perSecond);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private int report(
            OrderWorkload customers,
            FaultInjector injector,
            InvariantChecker checker,
            List<InvariantChecker.Verdict> verdicts) {
        out.printf("%n%-34s %6s %9s %7s %17s%n", "", "killed", "restarted", "paused", "without database");
        injector.done()
                .forEach((process, times) -> out.printf(
                        "%-34s %6s %9s %7s %17s%n",
                        process,
                        times.getOrDefault(ProcessFault.Kind.KILL, 0),
                        times.getOrDefault(ProcessFault.Kind.RESTART, 0),
                        times.getOrDefault(ProcessFault.Kind.PAUSE, 0),
                        times.getOrDefault(ProcessFault.Kind.OUTAGE, 0)));
        out.printf(
                "%n%s orders ended %s; %s requests had to be made again; %s messages may have arrived twice, and say"
                        + " so; %s deadlines fired%n",
                customers.placed().size(),
                checker.ends(),
                customers.askedAgain(),
                checker.possibleDuplicates(),
                checker.firedDeadlines());
        for (var verdict : verdicts) {
            out.printf("%-8s %s%n", verdict.complaints().isEmpty() ? "kept" : "BROKEN", verdict.promise());
            verdict.complaints().forEach(complaint -> out.println("           " + complaint));
        }
        return verdicts.stream().allMatch(verdict -> verdict.complaints().isEmpty()) ? 0 : 1;
    }

    private void say(Instant begin, String text) {
        out.printf(
                Locale.ROOT,
                "%6.1f s  %s%n",
                Duration.between(begin, Instant.now()).toMillis() / 1e3,
                text);
    }
}
