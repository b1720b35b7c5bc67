package io.highwater.examples.cards;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import tools.jackson.databind.json.JsonMapper;

/// A payment provider on loopback, which acts once for each `Idempotency-Key`. It declines the card `empty`.
final class ProviderStandIn implements AutoCloseable {
    private final HttpServer server;

    /// The card of each charge by its id, and the charge of each refund by its key.
    private final Map<String, String> charges = new ConcurrentHashMap<>();

    private final Map<String, String> refunds = new ConcurrentHashMap<>();

    private volatile Behaviour behaviour = (_, _) -> true;

    /// The moments in a request at which a test can interfere.
    enum Moment {
        BEFORE_ACTING,
        BEFORE_ANSWERING,
        AFTER_ANSWERING
    }

    interface Behaviour {
        /// May take its time. Returns false to drop the connection.
        boolean goesOn(Moment moment, String card) throws InterruptedException;
    }

    ProviderStandIn() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/charges", this::serve);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    String url() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    void behave(Behaviour next) {
        behaviour = next;
    }

    /// Returns the number of charges of a card, minus the number of its refunds.
    long balanceOf(String card) {
        return chargesOf(card)
                - refunds.values().stream()
                        .map(charges::get)
                        .filter(card::equals)
                        .count();
    }

    long chargesOf(String card) {
        return charges.values().stream().filter(card::equals).count();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            var key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
            var path = exchange.getRequestURI().getPath().split("/", -1);
            var isRefund = path.length > 2;
            var card = isRefund
                    ? charges.get(path[2])
                    : JsonMapper.shared()
                            .readTree(exchange.getRequestBody())
                            .get("card")
                            .asString();
            if (!behaviour.goesOn(Moment.BEFORE_ACTING, card)) {
                return;
            }
            if (isRefund) {
                refunds.put(key, path[2]);
            } else if (!card.equals("empty")) {
                charges.put(key, card);
            }
            if (behaviour.goesOn(Moment.BEFORE_ANSWERING, card)) {
                answer(exchange, card.equals("empty") ? 402 : 200, key);
                behaviour.goesOn(Moment.AFTER_ANSWERING, card);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(HttpExchange exchange, int status, String id) throws IOException {
        var body = "{\"id\": \"%s\"}".formatted(id).getBytes(UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.getResponseBody().flush();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
