package io.highwater.runner.supervision;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.ProcessControlFiles;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.directory.StartReport;
import io.highwater.runner.launch.ProcessSpec;
import io.highwater.runner.output.LogAggregator;
import io.highwater.runner.output.Logs;
import io.highwater.runner.supervision.StartupProgress.State;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Starts processes as [StartupProgress] schedules them, and reports their progress. If startup stalls, it reports why
/// and keeps waiting. It throws a [PlatformException] if a process that is not optional fails repeatedly.
///
/// Thread-safety: none.
public final class Startup {
    private static final long POLL_MS = 200;
    private static final Duration MEASURE_EVERY = Duration.ofSeconds(2);
    /// The maximum interval between progress messages.
    private static final Duration TELL_EVERY = Duration.ofSeconds(15);

    private static final int LINES_OF_A_SICK_PROCESS = 15;
    private static final int COMPLAINT_WIDTH = 160;
    private static final int LINES_OF_A_CAUSE = 3;
    private static final int CAUSE_WIDTH = 400;
    /// The relay's log message for a service that has never run. With tokens, its health endpoint shows no details.
    private static final String MISSING_TABLE = "does not exist in database %s;";

    /// The number of log lines to search, which is more than the relay logs during startup.
    private static final int LINES_OF_A_START = 200;

    /// One more than the number of cores, because each process also waits for the database and the brokers.
    private static final int SERVICES_AT_ONCE = Runtime.getRuntime().availableProcessors() + 1;

    private final long beginNs = System.nanoTime();
    private final Every telling = new Every(TELL_EVERY);
    private final Set<String> started = new HashSet<>();
    private final Set<String> failed = new HashSet<>();
    private final RunDirectory directory;
    private final LogAggregator logAggregator;
    private final StartReport report;
    private final CountDownLatch stopRequested;
    private final Duration timeout;
    private List<String> acceptedComplaints = List.of();

    /// @param timeout how long startup may make no progress before that is reported
    public Startup(
            RunDirectory directory,
            LogAggregator logAggregator,
            StartReport report,
            CountDownLatch stopRequested,
            Duration timeout) {
        this.directory = directory;
        this.logAggregator = logAggregator;
        this.report = report;
        this.stopRequested = stopRequested;
        this.timeout = timeout;
    }

    /// Starts all at once, as the brokers need each other. Returns true when healthy, false on a stop request.
    public boolean startInfrastructure(List<SupervisedProcess> processes) throws InterruptedException {
        say("starting " + processes.stream().map(SupervisedProcess::name).collect(Collectors.joining(", ")));
        return start(processes, processes.size());
    }

    /// Starts the services in list order. Returns true once they are healthy, false on a stop request.
    public boolean startServices(List<SupervisedProcess> processes) throws InterruptedException {
        say("starting %s services".formatted(parts(processes).size()));
        return start(processes, SERVICES_AT_ONCE);
    }

    /// Lets the relay count as started while it waits for the tables of services that are left out.
    public void acceptMissingTables(Set<String> leftOut) {
        acceptedComplaints = ServiceCatalog.current().databaseOwners().stream()
                .filter(owner -> leftOut.contains(owner.name()))
                .map(ServiceDefinition::database)
                .map(MISSING_TABLE::formatted)
                .toList();
    }

    public void say(String line) {
        logAggregator.say(line);
        report.add(line);
        telling.restart();
    }

    private void warn(String line) {
        logAggregator.warn(line);
        report.add(line);
        telling.restart();
    }

    /// Returns the formatted time since startup began.
    public String elapsed() {
        return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - beginNs) / 1e9);
    }

    private boolean start(List<SupervisedProcess> processes, int atOnce) throws InterruptedException {
        var progress = new StartupProgress(
                processes.stream().map(SupervisedProcess::name).toList(), atOnce, timeout, now());
        var measuring = new Every(MEASURE_EVERY);
        boolean stoodStill = false;
        while (!progress.isDone()) {
            named(progress.takeDue(now()), processes).forEach(SupervisedProcess::start);
            if (stopRequested.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                return false;
            }
            if (measuring.isDue()) {
                eachStarting(progress, processes, process -> measure(process, progress));
            }
            if (!acceptedComplaints.isEmpty()) {
                acceptWaitingRelay(processes);
            }
            eachStarting(progress, processes, process -> checkHealth(process, progress));
            eachStarting(progress, processes, process -> checkFailure(process, progress));
            eachStarting(progress, processes, process -> giveUpIfHopeless(process, progress));
            if (!stoodStill && progress.standsStill(now())) {
                stoodStill = true;
                warn(diagnosis(named(progress.processes(State.IDLE), processes)));
                report.end(StartReport.Outcome.STANDS_STILL);
            } else if (!stoodStill && !progress.isDone() && telling.isDue()) {
                say(overview(progress, processes));
            }
        }
        return true;
    }

    private static void eachStarting(
            StartupProgress progress, List<SupervisedProcess> processes, Consumer<SupervisedProcess> action) {
        named(progress.processes(State.WORKING, State.IDLE), processes).forEach(action);
    }

    private static void measure(SupervisedProcess process, StartupProgress progress) {
        if (process.isPreparing()) {
            progress.preparing(process.name(), now());
        } else {
            // Average per application: many idle ones use as much CPU as one that is starting slowly.
            Duration ofOne =
                    process.processorTime().dividedBy(process.spec().parts().size());
            progress.measured(process.name(), ofOne, process.restarts(), now());
        }
    }

    private void checkHealth(SupervisedProcess process, StartupProgress progress) {
        for (ProcessSpec part : starting(process)) {
            if (part.health().isWell()) {
                started.add(part.name());
                progress.advanced(now());
                say("%s is healthy after %s".formatted(part.name(), elapsed()));
            }
        }
        if (starting(process).isEmpty()) {
            process.markHealthy();
            progress.healthy(process.name(), now());
        }
    }

    private void checkFailure(SupervisedProcess process, StartupProgress progress) {
        if (process.spec().kind() == ProcessSpec.Kind.OPTIONAL) {
            if (process.lastEnd().isPresent() || progress.standsStill(now())) {
                warn(StartReport.leftOut(process.name(), cause(process)));
                process.stop();
                new ProcessControlFiles(directory).withdraw(process.name());
                progress.remove(process.name());
            }
        } else if (process.lastEnd().isPresent() && failed.add(process.name())) {
            // Report the failure to `up --detach`; the log already has it.
            report.add(process.name() + " " + cause(process));
        }
    }

    /// Aborts startup after repeated failures, but only while the process is down: a running attempt may succeed.
    private void giveUpIfHopeless(SupervisedProcess process, StartupProgress progress) {
        if (progress.cannotStart(process.name(), process.failures(), now()) && process.isDown()) {
            Path log = directory.log(process.name());
            String reason = "%s cannot start: it has failed %s times, and last %s. Its log ends:\n%s\nread on in %s"
                    .formatted(
                            process.name(),
                            process.failures(),
                            process.lastEnd().orElse(""),
                            Logs.lastLines(log, LINES_OF_A_SICK_PROCESS),
                            log);
            report.add(reason);
            report.end(StartReport.Outcome.FAILED);
            throw new PlatformException(reason);
        }
    }

    /// Summarizes the process's failure and its last log lines in one line.
    private String cause(SupervisedProcess process) {
        String state = process.lastEnd().orElseGet(process.spec().health()::complaint);
        String output = Logs.lastLines(directory.log(process.name()), LINES_OF_A_CAUSE)
                .lines()
                .map(String::strip)
                .distinct()
                .collect(Collectors.joining(" "))
                .strip();
        return output.isEmpty() ? state : state + ": " + shortened(output, CAUSE_WIDTH);
    }

    /// Accepts a waiting relay only when all other services are healthy, and so have created their tables.
    private void acceptWaitingRelay(List<SupervisedProcess> processes) {
        var rest = processes.stream()
                .flatMap(process -> starting(process).stream())
                .map(ProcessSpec::name)
                .toList();
        if (rest.stream().allMatch(name -> Instance.named(name).service().equals(Ports.RELAY))) {
            for (String relay : rest) {
                String log = Logs.lastLines(directory.log(relay), LINES_OF_A_START);
                if (acceptedComplaints.stream().anyMatch(log::contains)) {
                    started.add(relay);
                    say(relay + " runs, and waits for the services that are left out to create their tables");
                }
            }
        }
    }

    private List<ProcessSpec> starting(SupervisedProcess process) {
        return process.spec().parts().stream()
                .filter(part -> !started.contains(part.name()))
                .toList();
    }

    private String overview(StartupProgress progress, List<SupervisedProcess> processes) {
        var starting = new StringJoiner(", ");
        for (SupervisedProcess process : named(progress.processes(State.WORKING, State.IDLE), processes)) {
            ProcessSpec next = starting(process).getFirst();
            starting.add(
                    progress.processes(State.IDLE).contains(process.name())
                            ? "%s (%s)"
                                    .formatted(
                                            next.name(), shortened(next.health().complaint(), COMPLAINT_WIDTH))
                            : next.name());
        }
        List<String> all = parts(processes);
        return "%s of %s healthy after %s; starting: %s"
                .formatted(all.stream().filter(started::contains).count(), all.size(), elapsed(), starting);
    }

    private static List<String> parts(List<SupervisedProcess> processes) {
        return processes.stream()
                .flatMap(process -> process.spec().parts().stream())
                .map(ProcessSpec::name)
                .toList();
    }

    private static String shortened(String text, int width) {
        return text.length() <= width ? text : text.substring(0, width) + "...";
    }

    private String diagnosis(List<SupervisedProcess> sick) {
        var message = new StringBuilder("no progress for %s s:".formatted(timeout.toSeconds()));
        for (SupervisedProcess process : sick) {
            Stream.concat(Stream.of(process.spec()), starting(process).stream())
                    .distinct()
                    .forEach(part -> {
                        Path log = directory.log(part.name());
                        message.append("\n%s (started %s times): %s; its log ends:\n%s\nread on in %s"
                                .formatted(
                                        part.name(),
                                        process.restarts() + 1,
                                        part.health().complaint(),
                                        Logs.lastLines(log, LINES_OF_A_SICK_PROCESS),
                                        log));
                    });
        }
        return message.append("\nThe other processes run on, and the start goes on as soon as it can.")
                .toString();
    }

    private static List<SupervisedProcess> named(List<String> names, List<SupervisedProcess> processes) {
        return processes.stream()
                .filter(process -> names.contains(process.name()))
                .toList();
    }

    private static long now() {
        return System.nanoTime();
    }

    private static final class Every {
        private final Duration period;
        private long lastNs = now();

        Every(Duration period) {
            this.period = period;
        }

        boolean isDue() {
            if (now() - lastNs < period.toNanos()) {
                return false;
            }
            restart();
            return true;
        }

        void restart() {
            lastNs = now();
        }
    }
}
