package io.highwater.testing.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReservedPortsTest {
    /// The first ephemeral port on Linux. The ranges of macOS and Windows start higher.
    private static final int FIRST_EPHEMERAL = 32_768;

    @Test
    void portsAreDifferentFreeAndNoneThatTheSystemHandsOut() throws IOException {
        List<Integer> ports = ReservedPorts.take(5);

        assertThat(ports).hasSize(5).doesNotHaveDuplicates().allMatch(port -> port < FIRST_EPHEMERAL);
        for (int port : ports) {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        }
    }

    @Test
    void theSearchGoesOnAtTheFirstPortAfterTheLast() {
        ReservedPorts.takeFrom(FIRST_EPHEMERAL - 1);

        assertThat(ReservedPorts.takeFrom(FIRST_EPHEMERAL - 1)).isLessThan(FIRST_EPHEMERAL - 1);
    }

    @Test
    void anotherJvmDoesNotGetOursThoughNobodyListens() throws IOException, InterruptedException {
        int ours = ReservedPorts.take();

        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherJvm.class.getName(),
                        String.valueOf(ours))
                .start();
        try (var output = other.inputReader()) {
            assertThat(output.lines().map(Integer::valueOf)).singleElement().isNotEqualTo(ours);
        }
        assertThat(other.waitFor()).isZero();
    }

    static final class OtherJvm {
        private OtherJvm() {}

        static void main(String[] arguments) {
            System.out.println(ReservedPorts.takeFrom(Integer.parseInt(arguments[0])));
        }
    }
}
