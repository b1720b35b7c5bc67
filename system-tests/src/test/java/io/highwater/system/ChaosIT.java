package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.chaos.ChaosExperiment;
import io.highwater.runner.shop.command.ShopWork;
import io.highwater.runner.topology.Ports;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Kills every process, and restarts or pauses some, while orders are placed. `-Dchaos.seed=N` changes the sequence.
@ExtendWith(PlatformLifecycle.class)
@Tag("full")
class ChaosIT {
    private static final Duration DURATION = Duration.ofSeconds(Integer.getInteger("chaos.seconds", 30));
    private static final int SEED = Integer.getInteger("chaos.seed", 1);
    private static final int ORDERS_A_SECOND = 3;

    private final Platform platform = Platform.secured();

    @Test
    void everyPromiseIsKeptThoughEveryProcessIsKilled() throws Exception {
        platform.awaitClassArchive();
        var processes = platform.directory().processes();
        var said = new ByteArrayOutputStream();
        int exitCode;
        try (var out = new PrintStream(said, true, StandardCharsets.UTF_8);
                var rows = new NumberedRows(platform);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var orders = new ShopWork().workload(platform.directory());
            var chaos = threads.submit(() ->
                    new ChaosExperiment(platform.directory(), orders, out, SEED, ORDERS_A_SECOND, DURATION).run());
            var writing = threads.submit(() -> await().forever().until(() -> {
                rows.write(3);
                return chaos.isDone();
            }));
            await().atMost(DURATION.plusMinutes(5))
                    .until(() -> chaos.isDone()
                            || said.toString(StandardCharsets.UTF_8).contains("killed"));
            platform.cluster().killNodes();
            exitCode = chaos.get();
            writing.get();
            rows.assertEachArrivesOnceInTheOrderOfItsKey();
        }

        var report = said.toString(StandardCharsets.UTF_8);
        System.out.println(report);
        assertThat(exitCode).as(report).isZero();
        assertThat(processes)
                .contains("postgres", "redis")
                .filteredOn(process -> !process.equals(Ports.CONSOLE))
                .allSatisfy(process -> assertThat(report)
                        .as("%s was killed", process)
                        .containsPattern("(?m)^%s +[1-9]".formatted(process)));
        assertThat(report).as("every order was decided in time").doesNotContain("TIMED_OUT");
        platform.awaitHealth();
        new Insights(platform).assertAgreeWithTheOrderDatabase();
    }
}
