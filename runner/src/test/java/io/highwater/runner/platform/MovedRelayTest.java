package io.highwater.runner.platform;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MovedRelayTest {
    @Test
    void standbysStartOnlyAfterOneRelayWasHealthyOnTheNewCluster(@TempDir Path data) {
        var directory = new RunDirectory(data);
        directory.folder("run");
        var relay = new MovedRelay(directory);
        var one = new ProcessLayout(false, Set.of(), Map.of());
        var two = one.scaled(Ports.RELAY, 2);
        relay.noteMove();

        relay.noteHealthy(one.scaled(Ports.RELAY, 0));
        assertThatThrownBy(() -> relay.refuseStandbys(two)).hasMessageContaining("one relay must resume first");

        relay.noteHealthy(one);
        assertThatCode(() -> relay.refuseStandbys(two)).doesNotThrowAnyException();
    }
}
