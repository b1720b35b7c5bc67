package io.highwater.notification.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/// Emulates Twilio's Messages resource, Google's token endpoint and Firebase's `messages:send` on one port, with the
/// behaviour of the current [Mood]. Records the accepted messages, as the real APIs do.
final class LocalProviders implements AutoCloseable {
    /// A delay that exceeds the service's call timeout.
    private static final Duration TOO_LATE = Duration.ofMillis(900);

    private final JsonMapper json = JsonMapper.builder().build();
    private final List<Taken> taken = new CopyOnWriteArrayList<>();
    private final int port = ReservedPorts.take();
    private volatile Mood mood = Mood.WELL;
    private HttpServer server;

    /// @param address the phone number or registration token
    /// @param report the status callback URL
    record Taken(String id, String address, String text, String report) {}

    LocalProviders() {
        server = listen();
    }

    URI uri() {
        return URI.create("http://localhost:" + port);
    }

    void become(Mood next) {
        if (mood == Mood.GONE) {
            server = listen();
        }
        mood = next;
        if (next == Mood.GONE) {
            server.stop(0);
        }
    }

    /// Returns the accepted messages in order of arrival.
    List<Taken> taken() {
        return taken;
    }

    private HttpServer listen() {
        try {
            var listening = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
            listening.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
            listening.createContext("/token", exchange -> {
                exchange.getRequestBody().readAllBytes();
                answer(exchange, 200, Map.of("access_token", "t0", "expires_in", 3600, "token_type", "Bearer"));
            });
            listening.createContext("/2010-04-01/", this::twilio);
            listening.createContext("/v1/projects/", this::firebase);
            listening.start();
            return listening;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void twilio(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("GET")) {
            list(exchange);
            return;
        }
        var form = form(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        var message = new Taken("SM" + UUID.randomUUID(), form.get("To"), form.get("Body"), form.get("StatusCallback"));
        inMood(
                exchange,
                message,
                201,
                Map.of("sid", message.id(), "status", "queued"),
                Map.of("code", 20429, "status", 429));
    }

    private void list(HttpExchange exchange) throws IOException {
        var to = form(exchange.getRequestURI().getRawQuery()).get("To");
        var messages = taken.stream()
                .filter(message -> message.address().equals(to))
                .map(message -> Map.of("sid", message.id(), "to", to, "body", message.text()))
                .toList();
        answer(
                exchange,
                200,
                Map.of("messages", messages, "page", 0, "page_size", 200, "uri", "/this", "first_page_uri", "/f"));
    }

    private void firebase(HttpExchange exchange) throws IOException {
        var message = json.readTree(exchange.getRequestBody().readAllBytes()).get("message");
        var id = "projects/shop/messages/" + message.at("/data/deliveryId").asString();
        var taken = new Taken(
                id,
                message.get("token").asString(),
                message.at("/notification/body").asString(),
                "");
        inMood(exchange, taken, 200, Map.of("name", id), Map.of("error", Map.of("status", "RESOURCE_EXHAUSTED")));
    }

    private void inMood(HttpExchange exchange, Taken message, int status, Map<String, ?> answer, Map<String, ?> busy)
            throws IOException {
        switch (mood) {
            case WELL -> {
                taken.add(message);
                answer(exchange, status, answer);
            }
            case SLOW -> {
                taken.add(message);
                pause();
                answer(exchange, status, answer);
            }
            case FAILING -> answer(exchange, 503, Map.of());
            case SILENT, GONE -> {
                pause();
                exchange.close();
            }
            case BUSY -> {
                exchange.getResponseHeaders().set("Retry-After", "1");
                answer(exchange, 429, busy);
            }
        }
    }

    private void answer(HttpExchange exchange, int status, Map<String, ?> body) throws IOException {
        try (exchange) {
            var bytes = json.writeValueAsBytes(body);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private static void pause() {
        LockSupport.parkNanos(TOO_LATE.toNanos());
    }

    private static Map<String, String> form(String encoded) {
        return Arrays.stream(encoded.split("&"))
                .map(field -> field.split("=", 2))
                .collect(Collectors.toMap(
                        field -> URLDecoder.decode(field[0], UTF_8), field -> URLDecoder.decode(field[1], UTF_8)));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
