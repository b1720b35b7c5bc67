package io.highwater.runner.platform;

import io.highwater.runner.platform.Progress.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Starts parts as [Progress] says, and tells how far they are. It never gives up: if the start stands still, it says
/// why and goes on waiting.
///
/// Thread-safety: none.
final class Startup {
    private static final long POLL_MS = 200;
    private static final Duration MEASURE_EVERY = Duration.ofSeconds(2);
    private static final Duration TELL_EVERY = Duration.ofSeconds(15);
    private static final int LINES_OF_A_SICK_PART = 15;
    private static final int COMPLAINT_WIDTH = 160;

    /// One more than cores, because each part also waits for the database and the brokers.
    private static final int SERVICES_AT_ONCE = Runtime.getRuntime().availableProcessors() + 1;

    private final long beginNs = System.nanoTime();
    private final RunDirectory directory;
    private final Narrator narrator;
    private final StartReport report;
    private final CountDownLatch stopRequested;
    private final Duration patience;

    /// @param patience how long the start may stand still before that is reported
    Startup(
            RunDirectory directory,
            Narrator narrator,
            StartReport report,
            CountDownLatch stopRequested,
            Duration patience) {
        this.directory = directory;
        this.narrator = narrator;
        this.report = report;
        this.stopRequested = stopRequested;
        this.patience = patience;
    }

    /// All at once, because the brokers need each other. Returns whether all are healthy, false if asked to stop.
    boolean startInfrastructure(List<SupervisedPart> parts) throws InterruptedException {
        return start(parts, parts.size());
    }

    /// In the order of the list. Returns whether all are healthy, false if asked to stop.
    boolean startServices(List<SupervisedPart> parts) throws InterruptedException {
        return start(parts, SERVICES_AT_ONCE);
    }

    void say(String line) {
        narrator.say(line);
        report.add(line);
    }

    /// Since the start began.
    String elapsed() {
        return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - beginNs) / 1e9);
    }

    private boolean start(List<SupervisedPart> parts, int atOnce) throws InterruptedException {
        var progress = new Progress(parts.stream().map(SupervisedPart::name).toList(), atOnce, patience, now());
        var measuring = new Every(MEASURE_EVERY);
        var telling = new Every(TELL_EVERY);
        boolean stoodStill = false;
        while (!progress.isDone()) {
            List<String> due = progress.takeDue(now());
            if (!due.isEmpty()) {
                say("starting " + String.join(", ", due));
                named(due, parts).forEach(SupervisedPart::start);
            }
            if (stopRequested.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                return false;
            }
            if (measuring.isDue()) {
                eachStarting(progress, parts, part -> measure(part, progress));
            }
            eachStarting(progress, parts, part -> checkHealth(part, progress));
            if (!stoodStill && progress.standsStill(now())) {
                stoodStill = true;
                say(diagnosis(named(progress.parts(State.IDLE), parts)));
                report.end(StartReport.Outcome.STANDS_STILL);
            } else if (!stoodStill && !progress.isDone() && telling.isDue()) {
                say(overview(progress, parts));
            }
        }
        return true;
    }

    private static void eachStarting(Progress progress, List<SupervisedPart> parts, Consumer<SupervisedPart> action) {
        named(progress.parts(State.WORKING, State.IDLE), parts).forEach(action);
    }

    private static void measure(SupervisedPart part, Progress progress) {
        if (part.isPreparing()) {
            progress.preparing(part.name(), now());
        } else {
            progress.measured(part.name(), part.processorTime(), part.restarts(), now());
        }
    }

    private void checkHealth(SupervisedPart part, Progress progress) {
        if (part.part().health().isWell()) {
            progress.healthy(part.name(), now());
            say("%s is healthy after %s".formatted(part.name(), elapsed()));
        }
    }

    private String overview(Progress progress, List<SupervisedPart> parts) {
        return named(progress.parts(State.WORKING, State.IDLE), parts).stream()
                .map(part -> progress.parts(State.IDLE).contains(part.name())
                        ? "%s (%s)"
                                .formatted(
                                        part.name(),
                                        shortened(part.part().health().complaint()))
                        : part.name())
                .collect(Collectors.joining(
                        ", ",
                        "%s of %s healthy after %s; starting: "
                                .formatted(progress.parts(State.HEALTHY).size(), parts.size(), elapsed()),
                        ""));
    }

    private static String shortened(String complaint) {
        return complaint.length() <= COMPLAINT_WIDTH ? complaint : complaint.substring(0, COMPLAINT_WIDTH) + "...";
    }

    private String diagnosis(List<SupervisedPart> sick) {
        var message = new StringBuilder("no progress for %s s:".formatted(patience.toSeconds()));
        for (SupervisedPart part : sick) {
            Path log = directory.log(part.name());
            message.append("\n%s (started %s times): %s; its log ends:\n%s\nread on in %s"
                    .formatted(
                            part.name(),
                            part.restarts() + 1,
                            part.part().health().complaint(),
                            Logs.lastLines(log, LINES_OF_A_SICK_PART),
                            log));
        }
        return message.append("\nThe other parts run on, and the start goes on as soon as it can.")
                .toString();
    }

    private static List<SupervisedPart> named(List<String> names, List<SupervisedPart> parts) {
        return parts.stream().filter(part -> names.contains(part.name())).toList();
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
            lastNs = now();
            return true;
        }
    }
}
