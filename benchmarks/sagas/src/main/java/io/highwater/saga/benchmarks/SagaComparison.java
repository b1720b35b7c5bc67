package io.highwater.saga.benchmarks;

import io.highwater.broker.benchmarks.Figures;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/// Measures each [Contestant] alone on the machine: a warm-up, then rounds at full speed and at two sagas a second.
/// Prints one line per measurement, and the medians last. Linux only.
///
/// Usage: `SagaComparison ROUNDS [CONTESTANT...]`
public final class SagaComparison {
    private static final int WARM_UP_SAGAS = Integer.getInteger("warm-up.sagas", 3_000);
    private static final int FAST_SAGAS = 1_500;
    private static final int SLOW_SAGAS = 30;

    private final Contestant contestant;
    private final Deployment deployment;
    private final Figures figures;
    private final Orders orders;

    private interface Load {
        void run() throws InterruptedException;
    }

    private SagaComparison(Contestant contestant, Deployment deployment, Figures figures) {
        this.contestant = contestant;
        this.deployment = deployment;
        this.figures = figures;
        this.orders = new Orders(deployment.orders(), deployment.database().jdbc());
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        var named = Stream.of(arguments).skip(1).map(Contestant::valueOf).toList();
        var figures = new Figures();
        for (Contestant contestant : named.isEmpty() ? List.of(Contestant.values()) : named) {
            try (var deployment = Deployment.start(contestant)) {
                new SagaComparison(contestant, deployment, figures).run(Integer.parseInt(arguments[0]));
            }
        }
        figures.printMedians();
    }

    private void run(int rounds) throws InterruptedException {
        orders.placeAtFullSpeed(WARM_UP_SAGAS);
        for (int round = 1; round <= rounds; round++) {
            var fast = measure(round, "full speed", FAST_SAGAS, () -> orders.placeAtFullSpeed(FAST_SAGAS));
            figures.add(round, contestant.name(), "full speed: sagas/s", FAST_SAGAS / fast.seconds());
            var slow = measure(round, "2/s", SLOW_SAGAS, () -> orders.placeEvery(Duration.ofMillis(500), SLOW_SAGAS));
            figures.add(round, contestant.name(), "2/s: p50 ms", slow.p50Ms());
        }
        orders.verify();
    }

    private Orders.Summary measure(int round, String label, int sagas, Load load) throws InterruptedException {
        // Otherwise autovacuum would clean up after the previous load during this one, and change query plans.
        deployment.database().jdbc().sql("VACUUM ANALYZE").update();
        var start = Instant.now();
        var before = deployment.cpuSeconds();
        load.run();
        // The engines handle one more reply after the last step.
        Thread.sleep(300);
        deployment
                .cpuSeconds()
                .forEach((part, seconds) -> figures.add(
                        round,
                        contestant.name(),
                        "%s: cpu ms, %s".formatted(label, part),
                        (seconds - before.getOrDefault(part, 0.0)) * 1000 / sagas));
        return orders.since(start);
    }
}
