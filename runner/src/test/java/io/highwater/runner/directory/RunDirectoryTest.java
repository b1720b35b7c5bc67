package io.highwater.runner.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDirectoryTest {
    @TempDir
    Path root;

    @Test
    void portsOfTheLastRunAreRemembered() {
        var directory = new RunDirectory(root);

        directory.writePorts(Ports.of(7, Map.of("redis", 1_234)));

        assertThat(directory.ports()).isEqualTo(Ports.of(7, Map.of("redis", 1_234)));
    }

    @Test
    void theClusterOfTheLastRunIsRemembered() {
        var directory = new RunDirectory(root);
        Ports ports = Ports.of(0, Map.of()).withBootstrapServers("kafka-1:9092,kafka-2:9092");

        directory.writePorts(ports);

        assertThat(directory.ports()).isEqualTo(ports);
    }

    @Test
    void aServiceThatHasLeftTheListIsForgotten() throws IOException {
        var directory = new RunDirectory(root);
        directory.writePorts(Ports.of(7, Map.of()).with(Map.of("gone", 1_234, "gone-2", 1_334)));
        Files.writeString(root.resolve("run/arrangement.properties"), "without=gone\ngone=2\n");

        assertThat(directory.ports()).isEqualTo(Ports.of(7, Map.of()));
        assertThat(directory.layout()).isEqualTo(ProcessLayout.USUAL);
    }

    @Test
    void withoutARunThePortsAreTheUsualOnes() {
        assertThat(new RunDirectory(root).ports()).isEqualTo(Ports.of(0, Map.of()));
    }

    @Test
    void aLiveProcessIsFoundByItsPidFile() {
        var directory = new RunDirectory(root);

        directory.writePid("broker", ProcessHandle.current().pid());

        assertThat(directory.handle("broker")).contains(ProcessHandle.current());
    }

    @Test
    void aPidFileOfAProcessThatIsGoneNamesNobody() throws Exception {
        var directory = new RunDirectory(root);
        Process gone = new ProcessBuilder("true").start();
        gone.waitFor();

        directory.writePid("broker", gone.pid());

        assertThat(directory.handle("broker")).isEmpty();
    }

    @Test
    void aPlaceThatCannotBeUsedIsNamedWithTheReason() throws IOException {
        Path file = Files.createFile(root.resolve("data"));

        assertThatThrownBy(() -> new RunDirectory(file).folder("logs"))
                .hasMessageContaining(file.toString())
                .hasMessageContaining("--data DIR");
    }
}
