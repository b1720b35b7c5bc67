package io.highwater.broker.benchmarks.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class LinksTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int SILENCE_MS = 500;
    private static final int TIMEOUT_MS = 60_000;

    private final int localPort = ReservedPorts.take();

    /// The test process acts as node 1. On a busy machine, connections to different servers share local ports.
    @Test
    void aNodeThatIsCutOffIsNotHeardThoughClosedConnectionsHadItsLocalPort() throws IOException {
        for (int closed = 0; closed < 50; closed++) {
            try (var server = new ServerSocket(ReservedPorts.take(), 1, LOOPBACK)) {
                connect(server.getLocalPort()).close();
                server.accept().close();
            }
        }
        try (var second = new ServerSocket(0, 1, LOOPBACK);
                var links = new Links(
                        List.of(ReservedPorts.take(), second.getLocalPort()),
                        node -> node == 1 ? ProcessHandle.current().pid() : -1)) {
            links.cutOff(1);
            second.setSoTimeout(TIMEOUT_MS);
            try (var first = connect(links.port(2));
                    var accepted = second.accept()) {
                first.getOutputStream().write(7);

                accepted.setSoTimeout(SILENCE_MS);
                assertThatThrownBy(accepted.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);

                links.heal(1);
                accepted.setSoTimeout(TIMEOUT_MS);
                assertThat(accepted.getInputStream().read()).isEqualTo(7);
            }
        }
    }

    private Socket connect(int port) throws IOException {
        var socket = new Socket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(LOOPBACK, localPort));
        socket.connect(new InetSocketAddress(LOOPBACK, port));
        return socket;
    }
}
