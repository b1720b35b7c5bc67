package io.highwater.runner.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartupIT {
    @TempDir
    private Path data;

    @Test
    void aStartThatStandsStillSaysWhyStopsNothingAndGoesOnLater() throws Exception {
        var directory = new RunDirectory(data);
        var report = new StartReport(directory);
        report.clear();
        var complaint = new AtomicReference<>("waits for its database");
        try (var narrator = new Narrator(directory, false)) {
            var processes = List.of(
                    new SupervisedProcess(sleeper(Ports.ORDER, () -> ""), directory, narrator),
                    new SupervisedProcess(sleeper(Ports.SAGA, complaint::get), directory, narrator));
            var startup = new Startup(directory, narrator, report, new CountDownLatch(1), Duration.ofSeconds(1));
            var start = new FutureTask<>(() -> startup.startServices(processes));
            Thread.ofVirtual().start(start);
            try {
                await().atMost(Duration.ofMinutes(2)).until(report::outcome, Optional::isPresent);

                assertThat(report.outcome()).contains(StartReport.Outcome.STANDS_STILL);
                assertThat(report.lines())
                        .anyMatch(
                                line -> line.startsWith("saga-orchestrator (started 1 times): waits for its database"));
                assertThat(directory.processes()).containsExactly(Ports.ORDER, Ports.SAGA);

                complaint.set("");

                assertThat(start.get()).isTrue();
            } finally {
                start.cancel(true);
                processes.forEach(SupervisedProcess::stop);
            }
        }
    }

    @Test
    void ofAHealthPageOnlyTheComponentsThatAreNotUpAreTold() {
        assertThat(Health.Http.trouble("""
            {"components": {"db": {"status": "UP"}, "relay": {"status": "DOWN"}}, "status": "DOWN"}\
            """)).isEqualTo("relay" + " {\"status\":\"DOWN\"}");
        assertThat(Health.Http.trouble("still joining\n")).isEqualTo("still joining");
    }

    private static ProcessSpec sleeper(String name, Health health) {
        return new ProcessSpec(name, ProcessSpec.Kind.SERVICE, () -> List.of("sleep", "600"), Map.of(), health, "");
    }
}
