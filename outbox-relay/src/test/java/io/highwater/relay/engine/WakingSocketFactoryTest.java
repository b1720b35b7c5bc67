package io.highwater.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WakingSocketFactoryTest {
    /// The socket timeout that PostgreSQL's driver sets before it polls for a message.
    private static final int LOOK_MS = 1;

    @Test
    void aLookInVainIsASleep() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var socket = new WakingSocketFactory("outbox_orders")
                        .createSocket(server.getInetAddress(), server.getLocalPort())) {
            socket.setSoTimeout(LOOK_MS);
            var begin = System.nanoTime();

            assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);

            assertThat(System.nanoTime() - begin)
                    .isGreaterThan(Duration.ofMillis(50).toNanos());
        }
    }

    /// A database that is shutting down sends keep-alive requests continuously.
    @Test
    void aServerThatNeverStopsTalkingDoesNotHoldTheConnector() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var socket = new WakingSocketFactory("outbox_orders")
                        .createSocket(server.getInetAddress(), server.getLocalPort());
                var database = server.accept()) {
            socket.setSoTimeout(LOOK_MS);
            var stream = socket.getInputStream();
            var patienceEnds = System.nanoTime() + Duration.ofSeconds(5).toNanos();

            assertThatThrownBy(() -> {
                        while (System.nanoTime() < patienceEnds) {
                            database.getOutputStream().write('k');
                            assertThat(stream.read()).isEqualTo('k');
                        }
                    })
                    .isInstanceOf(SocketTimeoutException.class);

            assertThat(stream.read()).isEqualTo('k');
        }
    }

    @Test
    void everyOtherTimeOutIsAsTheDriverWantsIt() throws IOException {
        try (var socket = new WakingSocketFactory("outbox_orders").createSocket()) {
            socket.setSoTimeout(10_000);

            assertThat(socket.getSoTimeout()).isEqualTo(10_000);
        }
    }
}
