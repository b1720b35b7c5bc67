package io.highwater.runner.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ProcessExitTest {
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void aProcessThatNobodyReapsHasEnded() throws IOException {
        Process parent = new ProcessBuilder("sh", "-c", "sleep 600 & exec sleep 600").start();
        try {
            // Wait for the exec, because until then the shell would reap the child.
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> Files.readString(Path.of("/proc/" + parent.pid(), "comm"))
                            .equals("sleep\n"));
            ProcessHandle child = parent.children().findFirst().orElseThrow();
            assertThat(ProcessExit.hasEnded(child)).isFalse();

            child.destroyForcibly();

            assertThat(ProcessExit.await(child, Duration.ofMinutes(2))).isTrue();
        } finally {
            parent.destroyForcibly();
        }
    }
}
