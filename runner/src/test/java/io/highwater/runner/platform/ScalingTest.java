package io.highwater.runner.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.directory.StartReport;
import io.highwater.runner.launch.Installation;
import io.highwater.runner.launch.ProcessSpec;
import io.highwater.runner.launch.Processes;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the changes that `scale` requests. No runner applies them, so each accepted request times out.
class ScalingTest {
    private final RunDirectory directory;
    private final Scaling scaling;

    ScalingTest(@TempDir Path data) {
        directory = new RunDirectory(data);
        scaling = new Scaling(directory, Duration.ZERO, System.out);
        directory.writeRunner();
        directory.writeLayout(new ProcessLayout(true, Set.of("payment-service")));
        new StartReport(directory).end(StartReport.Outcome.HEALTHY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        orders          | 2 | take one of order-service,
        order-service-2 | 2 | take one of order-service,
        postgres        | 2 | cannot be scaled
        broker          | 4 | ./highwater broker add
        order-service   | 0 | --light --without order-service
        payment-service | 0 | stop that instance yourself
        """)
    void whatIsImpossibleIsRefusedInOneLineAndChangesNothing(String service, int count, String advice) {
        assertThatThrownBy(() -> scaling.scale(service, count, Map.of()))
                .isInstanceOf(PlatformException.class)
                .hasMessageContaining(advice)
                .hasMessageNotContaining("\n");
        assertThat(directory.layout().scale()).isEmpty();
    }

    @Test
    void aPlatformMustHaveStarted() {
        new StartReport(directory).clear();
        assertThatThrownBy(() -> scaling.scale("order-service", 2, Map.of())).hasMessageContaining("still starting");
        directory.removeRunner();
        assertThatThrownBy(() -> scaling.scale("order-service", 2, Map.of())).hasMessageContaining("./highwater up");
    }

    @Test
    void aTakenPortIsRefusedAndAFreeOneIsRemembered() throws IOException {
        Map<String, Integer> given;
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            given = Map.of("payment-service-2", other.getLocalPort());
            assertThatThrownBy(() -> scaling.scale("payment-service", 2, given))
                    .hasMessageContaining("is taken")
                    .hasMessageContaining("--port payment-service-2=NUMBER");
            assertThat(directory.layout().scale()).isEmpty();
        }

        assertThatThrownBy(() -> scaling.scale("payment-service", 2, given))
                .hasMessageContaining("./highwater logs payment-service-2");
        assertThat(directory.ports().byName()).containsAllEntriesOf(given);
        assertThat(directory.layout().instancesOf("payment-service")).hasSize(2);
    }

    @Test
    void furtherInstancesOfALightPlatformAreProcessesWithTheirOwnPortsAndFolders() {
        var layout = new ProcessLayout(true, Set.of(), Map.of(Ports.RELAY, 3));

        var processes =
                new Processes(new Installation(Path.of(".."), directory), Ports.of(1_000, Map.of())).supervised(layout);

        assertThat(processes)
                .extracting(ProcessSpec::name)
                .endsWith("applications", "outbox-relay-2", "outbox-relay-3");
        assertThat(processes.getLast().environment())
                .containsEntry("SERVER_PORT", "9287")
                .containsEntry(
                        "HIGHWATER_RELAY_DATA_DIRECTORY",
                        directory.root().resolve("relay-3").toString());
    }
}
