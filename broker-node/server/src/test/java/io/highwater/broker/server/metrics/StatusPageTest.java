package io.highwater.broker.server.metrics;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StatusPageTest {
    private static final int LARGER_THAN_SOCKET_BUFFERS = 16 * 1024 * 1024;

    private final MetricRegistry registry = new MetricRegistry();

    @Tag("full")
    @Test
    void clientsThatStopReadingHoldUpNoOtherAndAreCutOff() throws Exception {
        String much = "x".repeat(LARGER_THAN_SOCKET_BUFFERS);
        registry.gauge("much", much, () -> List.of(Sample.of(1)));

        try (StatusPage page = page(Duration.ofSeconds(4))) {
            var stuck = new ArrayList<Socket>();
            for (int client = 0; client < 4; client++) {
                stuck.add(ask(page, "/metrics"));
            }

            assertThat(get(page, "/health")).contains("UP");

            await().atMost(Duration.ofMinutes(1)).until(() -> stuck.stream().allMatch(StatusPageTest::isCutOff));
            for (Socket client : stuck) {
                client.close();
            }
        }
    }

    @Test
    void requestsThatNeverEndAreFewAndSmall() throws Exception {
        try (StatusPage page = page(Duration.ofMinutes(1));
                var endless = new Socket(InetAddress.getLoopbackAddress(), page.port())) {
            endless.getOutputStream().write(("GET /" + "a".repeat(40_000)).getBytes(US_ASCII));
            await().atMost(Duration.ofSeconds(30)).until(() -> isCutOff(endless));
            var silent = new ArrayList<Socket>();
            while (silent.size() < 100) {
                silent.add(new Socket(InetAddress.getLoopbackAddress(), page.port()));
            }

            assertThat(get(page, "/health")).contains("UP");
            assertThat(silent.getFirst().getInputStream().read()).isNegative();
            for (Socket client : silent) {
                client.close();
            }
        }
    }

    @Test
    void aGaugeThatFailsLeavesTheOthersOnThePage() throws Exception {
        registry.gauge("late", "Not there yet.", () -> {
            throw new IllegalStateException("the node is still starting");
        });
        registry.counter("things_total", "Things.").add(3);

        try (StatusPage page = page(Duration.ofSeconds(10))) {
            assertThat(get(page, "/metrics")).contains("things_total 3").doesNotContain("\nlate ");
        }
    }

    private StatusPage page(Duration patience) throws IOException {
        return new StatusPage(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                registry,
                Optional::empty,
                Optional::empty,
                patience);
    }

    private static Socket ask(StatusPage page, String path) throws IOException {
        var socket = new Socket();
        socket.setReceiveBufferSize(4096);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), page.port()));
        socket.getOutputStream()
                .write("GET %s HTTP/1.1\r\nHost: node\r\n\r\n".formatted(path).getBytes(US_ASCII));
        return socket;
    }

    /// Detects a closed connection by writing, because reading would unblock the stuck client.
    private static boolean isCutOff(Socket client) {
        try {
            client.getOutputStream().write('\n');
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    private static String get(StatusPage page, String path) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%s%s".formatted(page.port(), path)))
                    .timeout(Duration.ofSeconds(60))
                    .build();
            return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
