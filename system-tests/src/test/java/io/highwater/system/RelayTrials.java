package io.highwater.system;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Repeatedly kills the relay, brokers and database of a running platform. It takes minutes, so it runs only with
/// `-Dit.test=RelayTrials`.
@ExtendWith(PlatformLifecycle.class)
class RelayTrials {
    private static final int ROWS = 20_000;
    private static final int KILLS = 30;

    private final Platform platform = Platform.separated();

    /// Each kill happens while rows are in flight, after the rows of the previous kill have arrived.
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
                rows.readUntil(kill * perKill + perKill / 4);
                handle.destroyForcibly();
                System.out.printf("kill %s: %s%n", kill + 1, victim);
                writing.join();
            }
            rows.assertEachArrivesOnceInTheOrderOfItsKey();
        }
    }
}
