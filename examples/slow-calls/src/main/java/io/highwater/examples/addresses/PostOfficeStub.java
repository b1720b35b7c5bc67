package io.highwater.examples.addresses;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Executors;
import org.springframework.stereotype.Component;

/// Simulates a slow third-party HTTP service, which responds with the address in upper case.
@Component
class PostOfficeStub implements AutoCloseable {
    private static final Duration DELAY = Duration.ofMillis(200);

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    PostOfficeStub() throws IOException {
        server.createContext("/", PostOfficeStub::answer);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    String url() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var address = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            Thread.sleep(DELAY);
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(address.toUpperCase(Locale.ROOT).getBytes(UTF_8));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
