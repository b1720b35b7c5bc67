package io.highwater.runner.shop.demo;

import io.highwater.runner.PlatformException;
import io.highwater.runner.WrongResultException;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.shop.ShopServices;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A client for the services' customer and operator REST endpoints.
public final class ShopClient {
    static {
        // In seconds. Services close idle connections after five, and a request racing with that close fails.
        System.setProperty("jdk.httpclient.keepalive.timeout", "3");
    }

    private final JsonMapper json = JsonMapper.builder().build();
    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();
    private final Addresses addresses;

    public ShopClient(Addresses addresses) {
        this.addresses = addresses;
    }

    public Addresses addresses() {
        return addresses;
    }

    /// Places an order and returns its id.
    ///
    /// @throws PlatformException on no response, a 409 or a 503; the request may then be retried with the same key
    public String placeOrder(String userId, String sku, int quantity, UUID idempotencyKey) throws InterruptedException {
        return placeOrder(userId, sku, quantity, idempotencyKey.toString().replace("-", ""), idempotencyKey);
    }

    public JsonNode credit(String userId) throws InterruptedException {
        return get(ShopServices.PAYMENT, "/customers/%s/credit".formatted(userId));
    }

    public void setCredit(String userId, long limitCents) throws InterruptedException {
        put(ShopServices.PAYMENT, "/customers/%s/credit".formatted(userId), Map.of("limitCents", limitCents));
    }

    public void setStock(String sku, int onHand) throws InterruptedException {
        put(ShopServices.INVENTORY, "/stock/" + sku, Map.of("onHand", onHand));
    }

    /// Sets the user's notification preferences, by channel.
    public void choose(String userId, Map<String, ?> channels) throws InterruptedException {
        put(ShopServices.NOTIFICATION, "/users/%s/preferences".formatted(userId), Map.of("channels", channels));
    }

    /// Makes the simulated SMS provider fail the first attempts of each message to this number.
    public void failSmsAtFirst(String number, int attempts) throws InterruptedException {
        put(
                ShopServices.NOTIFICATION,
                "/providers/SMS/faults",
                Map.of("recipient", number, "failFirstAttempts", attempts));
    }

    /// Places an order under the given trace id, so that it can be followed through the logs. Retries with the same
    /// idempotency key create only one order.
    String placeOrder(String userId, String sku, int quantity, String traceId, UUID idempotencyKey)
            throws InterruptedException {
        String body = """
            {"userId": "%s", "lines": [{"sku": "%s", "quantity": %s}]}
            """.formatted(userId, sku, quantity);
        var request = HttpRequest.newBuilder(uri(ShopServices.ORDER, "/orders"))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", idempotencyKey.toString())
                .header("traceparent", "00-%s-%s-01".formatted(traceId, traceId.substring(16)))
                .POST(BodyPublishers.ofString(body));
        return send(request, 201).path("orderId").asString();
    }

    public JsonNode order(String orderId) throws InterruptedException {
        return get(ShopServices.ORDER, "/orders/" + orderId);
    }

    /// Requests the return of a shipped order.
    public JsonNode sendBack(String orderId) throws InterruptedException {
        var request = HttpRequest.newBuilder(uri(ShopServices.ORDER, "/orders/%s/return".formatted(orderId)))
                .POST(BodyPublishers.noBody());
        return send(request, 202);
    }

    /// Requests the cancellation of an order. The order's final status shows whether it was in time.
    public void cancel(String orderId) throws InterruptedException {
        var request = HttpRequest.newBuilder(uri(ShopServices.ORDER, "/orders/%s/cancel".formatted(orderId)))
                .POST(BodyPublishers.noBody());
        send(request, 202, 409);
    }

    /// Returns an order's stock reservation, with its state.
    public JsonNode reservation(String orderId) throws InterruptedException {
        return get(ShopServices.INVENTORY, "/reservations/" + orderId);
    }

    public JsonNode stock(String sku) throws InterruptedException {
        return get(ShopServices.INVENTORY, "/stock/" + sku);
    }

    /// Returns an order's saga with its timeline, or an empty object if there is none yet.
    public JsonNode saga(String orderId) throws InterruptedException {
        List<JsonNode> found = items(get(ShopServices.SAGA, "/sagas?orderId=" + orderId));
        return found.isEmpty()
                ? json.createObjectNode()
                : get(
                        ShopServices.SAGA,
                        "/sagas/" + found.getFirst().path("sagaId").asString());
    }

    public List<JsonNode> deliveries(String orderId) throws InterruptedException {
        return items(get(ShopServices.NOTIFICATION, "/notifications?orderId=" + orderId));
    }

    /// Returns whether any saga is running or compensating.
    public boolean hasMovingSagas() throws InterruptedException {
        return !items(get(ShopServices.SAGA, "/sagas?state=RUNNING,COMPENSATING&limit=1"))
                .isEmpty();
    }

    /// @param path the path relative to `/insights` of order-insights
    public JsonNode insights(String path) throws InterruptedException {
        return get(ShopServices.INSIGHTS, "/insights" + path);
    }

    /// Starts a rebuild of the read model, and returns the number of the generation being built.
    public int rebuildInsights(boolean evenIfTruncated) throws InterruptedException {
        var request = HttpRequest.newBuilder(uri(ShopServices.INSIGHTS, "/insights/rebuild?force=" + evenIfTruncated))
                .POST(BodyPublishers.noBody());
        JsonNode answer = send(request, 202, 409);
        if (answer.has("detail")) {
            throw new PlatformException(answer.path("detail").asString());
        }
        return answer.path("generation").asInt();
    }

    private static List<JsonNode> items(JsonNode page) {
        var items = new ArrayList<JsonNode>();
        (page.isArray() ? page : page.path("items")).forEach(items::add);
        return items;
    }

    private void put(String service, String path, Object body) throws InterruptedException {
        var request = HttpRequest.newBuilder(uri(service, path))
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(json.writeValueAsString(body)));
        send(request, 200);
    }

    private JsonNode get(String service, String path) throws InterruptedException {
        return send(HttpRequest.newBuilder(uri(service, path)), 200);
    }

    private JsonNode send(HttpRequest.Builder request, Integer... expected) throws InterruptedException {
        addresses.token().ifPresent(token -> request.setHeader("Authorization", "Bearer " + token));
        HttpRequest built = request.timeout(Duration.ofSeconds(10)).build();
        try {
            var response = client.send(built, BodyHandlers.ofString());
            if (response.statusCode() == 503) {
                var message = "%s %s answered 503: %s".formatted(built.method(), built.uri(), response.body());
                throw response.headers().firstValue("Retry-After").isPresent()
                        ? new OverloadException(message)
                        : new PlatformException(message);
            }
            if (response.statusCode() == 409
                    && built.headers().firstValue("Idempotency-Key").isPresent()) {
                throw new PlatformException("%s is still running an earlier attempt".formatted(built.uri()));
            }
            if (!List.of(expected).contains(response.statusCode())) {
                throw new WrongResultException("%s %s answered %s: %s"
                        .formatted(built.method(), built.uri(), response.statusCode(), response.body()));
            }
            return json.readTree(response.body());
        } catch (IOException e) {
            throw new PlatformException(
                    "%s does not answer. Is the platform up? './highwater status' tells, './highwater up' starts it"
                            .formatted(built.uri()),
                    e);
        }
    }

    private URI uri(String service, String path) {
        return URI.create(addresses.of(service) + path);
    }
}
