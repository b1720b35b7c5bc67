package io.highwater.relay.benchmarks;

import io.highwater.broker.benchmarks.Figures;
import io.highwater.relay.benchmarks.bank.Load;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Measures each [Contestant] alone on the machine: a warm-up, rounds of loads, then kills. Prints one line per figure,
/// with the medians last. Linux only.
///
/// Usage: `OutboxComparison ROUNDS [CONTESTANT...]`
public final class OutboxComparison {
    private static final Load FULL_SPEED = new Load(5, 0, 1);
    private static final Load BACKLOG = new Load(5, 0, 100);
    private static final Load DURING_KILL = new Load(4, 500, 1);
    private static final int IDLE_SECONDS = 10;
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("warm-up.seconds", 45));

    /// Outstanding events count as lost when nothing has arrived for this long.
    private static final Duration SILENCE = Duration.ofSeconds(90);

    private final Contestant contestant;
    private final Deployment deployment;
    private final Figures figures;
    private final Arrivals arrivals = new Arrivals();

    /// The current round, from 1. Round 0 is the warm-up, whose figures are dropped.
    private int round;

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private OutboxComparison(Contestant contestant, Deployment deployment, Figures figures) {
        this.contestant = contestant;
        this.deployment = deployment;
        this.figures = figures;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        var named = Stream.of(arguments).skip(1).map(Contestant::valueOf).toList();
        var figures = new Figures();
        for (Contestant contestant : named.isEmpty() ? List.of(Contestant.values()) : named) {
            try (var deployment = Deployment.start(contestant)) {
                new OutboxComparison(contestant, deployment, figures).run(Integer.parseInt(arguments[0]));
            }
        }
        figures.printMedians();
    }

    private void run(int rounds) throws IOException, InterruptedException, ExecutionException {
        try (var _ = new TopicReader(deployment.broker().bootstrapServers(), arrivals)) {
            measure("start", () -> deployment.write(FULL_SPEED));
            for (long beginNs = System.nanoTime(); System.nanoTime() - beginNs < WARM_UP.toNanos(); ) {
                measureLoads();
            }
            while (round < rounds) {
                round++;
                measureLoads();
            }
            if (!Boolean.getBoolean("skip.kills")) {
                killEachPart();
            }
        }
    }

    private void measureLoads() throws IOException, InterruptedException {
        if (round > 0) {
            measureIdle();
        }
        measureLatency(new Load(8, 100, 1));
        measureLatency(new Load(5, 1_000, 1));
        measure("full speed", () -> deployment.write(FULL_SPEED));
        if (deployment.relay().isPresent()) {
            deployment.database().signalWalSender("STOP");
            deployment.write(BACKLOG);
            measure("backlog", () -> deployment.database().signalWalSender("CONT"));
        }
    }

    private void measureIdle() throws InterruptedException {
        // The previous load's last offset flush must not count.
        TimeUnit.SECONDS.sleep(2);
        var cpuBefore = deployment.cpuSeconds();
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        deployment
                .cpuSeconds()
                .forEach((part, seconds) -> add(
                        "idle",
                        "cpu ms/s, " + part,
                        (seconds - cpuBefore.getOrDefault(part, 0.0)) * 1e3 / IDLE_SECONDS));
    }

    private void measureLatency(Load load) throws IOException, InterruptedException {
        String label = load.perSecond() + "/s";
        var arrived = measure(label, () -> deployment.write(load));
        add(label, "p50 ms", arrived.p50Ms());
        add(label, "p99 ms", arrived.p99Ms());
    }

    /// Measures from the start of the step until the consumer has received the last event.
    private Arrivals.Summary measure(String label, Step step) throws IOException, InterruptedException {
        // Dirty pages from earlier loads would delay this load's commits.
        new ProcessBuilder("sync").start().waitFor();
        var cpuBefore = deployment.cpuSeconds();
        long beginNs = System.nanoTime();
        step.run();
        long lost = awaitEvents();
        if (lost != 0) {
            throw new IllegalStateException("%s lacks %s events; see target/logs".formatted(contestant, lost));
        }
        var arrived = arrivals.take();
        add(label, "events/s", arrived.events() * 1e9 / (arrived.lastNs() - beginNs));
        add(label, "doubled", arrived.doubled());
        add(label, "reordered", arrived.reordered());
        deployment
                .cpuSeconds()
                .forEach((part, seconds) -> add(
                        label,
                        "cpu us, " + part,
                        (seconds - cpuBefore.getOrDefault(part, 0.0)) * 1e6 / arrived.events()));
        return arrived;
    }

    private void killEachPart() throws IOException, InterruptedException {
        kill("broker", () -> {
            deployment.broker().kill(1);
            deployment.broker().start(1);
        });
        if (deployment.relay().isPresent()) {
            kill("relay", deployment.relay().get()::killAndStart);
        }
        kill("application", () -> {
            deployment.application().killAndStart();
            deployment.beginWriting(DURING_KILL);
        });
    }

    private void kill(String part, Step killAndStart) throws IOException, InterruptedException {
        long lostBefore = deployment.database().committedEvents() - arrivals.distinct();
        deployment.beginWriting(DURING_KILL);
        TimeUnit.SECONDS.sleep(DURING_KILL.seconds() / 2);
        killAndStart.run();
        deployment.awaitWriting();
        add("kill " + part, "lost", (double) (awaitEvents() - lostBefore));
        // Duplicates may follow the last new event.
        TimeUnit.SECONDS.sleep(2);
        var arrived = arrivals.take();
        add("kill " + part, "events", arrived.events());
        add("kill " + part, "doubled", arrived.doubled());
        add("kill " + part, "reordered", arrived.reordered());
    }

    /// Waits for the committed events, and returns how many did not arrive.
    private long awaitEvents() throws InterruptedException {
        long committed = deployment.database().committedEvents();
        long progressNs = System.nanoTime();
        while (arrivals.distinct() < committed && System.nanoTime() - progressNs < SILENCE.toNanos()) {
            long before = arrivals.distinct();
            Thread.sleep(50);
            progressNs = arrivals.distinct() > before ? System.nanoTime() : progressNs;
        }
        return committed - arrivals.distinct();
    }

    private void add(String label, String figure, double value) {
        if (round > 0) {
            figures.add(round, contestant.name(), label + ": " + figure, value);
        }
    }
}
