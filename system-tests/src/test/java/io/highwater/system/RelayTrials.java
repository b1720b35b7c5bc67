package io.highwater.system;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The relay of a running platform, measured and killed. This takes minutes, so it runs only when it is named:
/// `-Dit.test=RelayTrials`.
@ExtendWith(PlatformLifecycle.class)
class RelayTrials {
    private static final int ROWS = 20_000;
    private static final int KILLS = 30;
    private static final int ROUNDS = 3;
    private static final int STEADY_ROWS = 1_000;
    private static final long STEADY_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Platform platform = Platform.running();

    /// Each kill comes while rows flow, after those of the kill before have arrived.
    @Test
    void everyRowArrivesOnceWhileRelayBrokersAndDatabaseAreKilled() throws Exception {
        List<String> victims = platform.directory().processes().stream()
                .filter(process -> process.matches("outbox-relay|postgres|broker.*"))
                .toList();
        int perKill = Math.ceilDiv(ROWS, KILLS);
        try (var rows = new NumberedRows(platform)) {
            for (int kill = 0; kill < KILLS; kill++) {
                String victim = victims.get(kill % victims.size());
                ProcessHandle handle = Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> platform.directory().handle(victim), Optional::isPresent)
                        .orElseThrow();
                var writing = CompletableFuture.runAsync(
                        () -> IntStream.range(0, perKill).forEach(_ -> rows.write(1)));
                rows.readUntil(kill * perKill + perKill / 4, _ -> {});
                handle.destroyForcibly();
                System.out.printf("kill %s: %s%n", kill + 1, victim);
                writing.join();
            }
            rows.assertEachArrivesOnceInTheOrderOfItsKey();
        }
    }

    @RepeatedTest(ROUNDS)
    void speed() throws Exception {
        try (var rows = new NumberedRows(platform)) {
            long beginNs = System.nanoTime();
            IntStream.range(0, ROWS / 100).forEach(_ -> rows.write(100));
            rows.readUntil(ROWS, _ -> {});
            double perSecond = ROWS * 1e9 / (System.nanoTime() - beginNs);
            double[] ms = latenciesMs(rows);
            rows.assertEachArrivesOnceInTheOrderOfItsKey();
            System.out.printf(
                    Locale.ROOT,
                    "%.0f rows/s; at 100 rows/s from commit to reader: p50 %.1f ms, p99 %.1f ms%n",
                    perSecond,
                    ms[ms.length / 2],
                    ms[ms.length * 99 / 100]);
        }
    }

    private static double[] latenciesMs(NumberedRows rows) {
        long[] committedNs = new long[STEADY_ROWS];
        long[] arrivedNs = new long[STEADY_ROWS];
        var writing = CompletableFuture.runAsync(() -> {
            long beginNs = System.nanoTime();
            for (int row = 0; row < STEADY_ROWS; row++) {
                LockSupport.parkNanos(beginNs + row * STEADY_PERIOD_NS - System.nanoTime());
                rows.write(1);
                committedNs[row] = System.nanoTime();
            }
        });
        rows.readUntil(ROWS + STEADY_ROWS, number -> arrivedNs[number - ROWS] = System.nanoTime());
        writing.join();
        return IntStream.range(0, STEADY_ROWS)
                .mapToDouble(row -> (arrivedNs[row] - committedNs[row]) / 1e6)
                .sorted()
                .toArray();
    }
}
