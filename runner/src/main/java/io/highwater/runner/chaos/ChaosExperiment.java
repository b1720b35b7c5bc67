package io.highwater.runner.chaos;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.Retry;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import io.highwater.runner.workload.Rest;
import io.highwater.runner.workload.SteadyRate;
import io.highwater.runner.workload.Verdict;
import io.highwater.runner.workload.Workload;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// Injects faults into the processes under a steady workload, waits until the platform has come to rest, and checks the
/// workload's books. Requires a local platform that gets no other work.
///
/// @param seed determines which fault hits which process, and when
public record ChaosExperiment(
        RunDirectory directory, Workload workload, PrintStream out, long seed, int perSecond, Duration duration) {
    /// Runs the experiment, and returns 0 only if every promise was kept.
    public int run() throws InterruptedException {
        var rest = new Rest(directory, out);
        rest.require();
        // The console is spared: no promise depends on it, and users watch the experiment in it.
        var processes = directory.processes().stream()
                .filter(process -> !process.equals(Ports.CONSOLE))
                .toList();
        out.printf(
                "%s a second; '--seconds %s --seed %s' does the same to the same processes again: %s%n",
                workload.wording().count(perSecond), duration.toSeconds(), seed, String.join(", ", processes));
        if (processes.contains(ProcessLayout.HOST)) {
            out.println(directory.layout().hostNote());
        }
        workload.open();
        var begin = Instant.now();
        var injector = new FaultInjector(directory, schedule(processes), text -> say(begin, text));
        var retry = new Retry(Workload.PATIENCE);
        var work = new FutureTask<>(() -> new SteadyRate(perSecond)
                .run(_ -> !injector.isDone(), (number, _) -> workload.performUntilDone(number, retry)));
        Thread.ofVirtual().start(work);
        injector.inject(begin, duration);
        String units = workload.wording().count(await(work).size());
        say(begin, units + " handed over; looking at what became of them");
        var verdicts = new ArrayList<>(List.of(rest.await()));
        verdicts.addAll(workload.check());
        printFaults(injector);
        out.printf("%n%s; %s requests had to be made again%n", units, retry.unanswered());
        workload.remarks().forEach(out::println);
        return Verdict.report(verdicts, out);
    }

    private FaultSchedule schedule(List<String> processes) {
        var withDatabase = processes.stream()
                .filter(process -> process.equals(ProcessLayout.HOST)
                        ? directory.layout().hosted().stream()
                                .map(Instance::named)
                                .anyMatch(Instance::hasDatabase)
                        : Instance.named(process).hasDatabase())
                .toList();
        return new FaultSchedule(processes, withDatabase, seed, duration);
    }

    private <T> T await(Future<T> work) throws InterruptedException {
        try {
            return work.get();
        } catch (ExecutionException e) {
            throw new PlatformException(
                    "%s was not accepted: %s"
                            .formatted(
                                    workload.wording().any(),
                                    work.exceptionNow().getMessage()),
                    e);
        }
    }

    private void printFaults(FaultInjector injector) {
        out.printf("%n%-34s %6s %9s %7s %17s%n", "", "killed", "restarted", "paused", "without database");
        injector.done()
                .forEach((process, times) -> out.printf(
                        "%-34s %6s %9s %7s %17s%n",
                        process,
                        times.getOrDefault(ProcessFault.Kind.KILL, 0),
                        times.getOrDefault(ProcessFault.Kind.RESTART, 0),
                        times.getOrDefault(ProcessFault.Kind.PAUSE, 0),
                        times.getOrDefault(ProcessFault.Kind.OUTAGE, 0)));
    }

    private void say(Instant begin, String text) {
        out.printf(
                Locale.ROOT,
                "%6.1f s  %s%n",
                Duration.between(begin, Instant.now()).toMillis() / 1e3,
                text);
    }
}
