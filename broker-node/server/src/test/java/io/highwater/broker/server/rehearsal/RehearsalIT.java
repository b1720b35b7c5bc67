package io.highwater.broker.server.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.cli.CommandLine;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests `--rehearse`, on which image builds and the `highwater` script rely.
@Tag("full")
class RehearsalIT {
    @Test
    void theWholePlayGoesWell() throws InterruptedException {
        assertThat(new CommandLine(System.out, System.err, Map.of()).run("--rehearse"))
                .isZero();
    }
}
