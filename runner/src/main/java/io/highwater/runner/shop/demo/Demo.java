package io.highwater.runner.shop.demo;

import io.highwater.runner.WrongResultException;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.directory.Retry;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/// Places the demo's orders one at a time, prints the progress of each, and verifies its outcome.
public final class Demo {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final long POLL_MS = 100;
    private static final Set<String> FINAL_STATES = Set.of("SHIPPED", "REJECTED");

    private final ShopClient shop;
    /// On a busy machine, a request may time out, or a service may fail to get a database connection.
    private final Retry retry = new Retry(TIMEOUT);
    private final PrintStream out;
    private final SecureRandom random = new SecureRandom();

    public Demo(Addresses addresses, PrintStream out) {
        shop = new ShopClient(addresses);
        this.out = out;
    }

    /// Runs all scenarios, and returns 0 only if every order has its expected outcome.
    public int run() throws InterruptedException {
        int failures = 0;
        for (int i = 0; i < DemoScenario.ALL.size(); i++) {
            DemoScenario scenario = DemoScenario.ALL.get(i);
            out.printf("%n%s/%s  %s%n", i + 1, DemoScenario.ALL.size(), scenario.title());
            try {
                follow(scenario);
                out.println("     as announced");
            } catch (WrongResultException e) {
                failures++;
                out.println("     NOT as announced: " + e.getMessage());
            }
        }
        out.printf("%n%s%n", failures == 0 ? "every order went as announced" : failures + " orders did not");
        return failures == 0 ? 0 : 1;
    }

    private void follow(DemoScenario scenario) throws InterruptedException {
        String traceId = newTraceId();
        // This request is not retried, so that the demo fails fast if no platform is running.
        int availableBefore = shop.stock(scenario.sku()).path("available").asInt();
        var watch = new Stopwatch();
        UUID key = UUID.randomUUID();
        String orderId =
                retry.ask(() -> shop.placeOrder(scenario.userId(), scenario.sku(), scenario.quantity(), traceId, key));
        out.printf("     order %s, trace %s%n", orderId, traceId);

        JsonNode order = followUntil(FINAL_STATES, orderId, watch);
        expect("its status", scenario.status(), order.path("status").asString());
        if (!scenario.reason().isEmpty()) {
            expect("the reason", scenario.reason(), order.path("reason").asString());
            out.printf(
                    "              because %s: %s%n",
                    scenario.reason(), order.path("detail").asString());
        }
        followSaga(scenario, orderId, watch);
        if (scenario.status().equals("REJECTED")) {
            awaitStock(scenario, availableBefore);
        }
        followDeliveries(scenario, orderId, watch);
        if (scenario.comesBack()) {
            shop.sendBack(orderId);
            followUntil(Set.of("RETURNED"), orderId, watch);
            awaitStock(scenario, availableBefore);
        }
    }

    private JsonNode followUntil(Set<String> wanted, String orderId, Stopwatch watch) throws InterruptedException {
        String last = "";
        while (watch.isWithin(TIMEOUT)) {
            JsonNode order = retry.ask(() -> shop.order(orderId));
            String status = order.path("status").asString();
            if (!status.equals(last)) {
                out.printf(Locale.ROOT, "     %6.2f s %s%n", watch.seconds(), status);
                last = status;
            }
            if (wanted.contains(status)) {
                return order;
            }
            Thread.sleep(POLL_MS);
        }
        throw new WrongResultException("after %s s it is still %s".formatted(TIMEOUT.toSeconds(), last));
    }

    private void followSaga(DemoScenario scenario, String orderId, Stopwatch watch) throws InterruptedException {
        String saga = "";
        while (watch.isWithin(TIMEOUT)) {
            saga = retry.ask(() -> shop.saga(orderId)).toString();
            if (scenario.sagaPasses().stream().allMatch(saga::contains)) {
                out.println("              saga: " + String.join(" > ", scenario.sagaPasses()));
                return;
            }
            Thread.sleep(POLL_MS);
        }
        throw new WrongResultException("its saga should pass %s but is %s".formatted(scenario.sagaPasses(), saga));
    }

    private void awaitStock(DemoScenario scenario, int availableBefore) throws InterruptedException {
        int available =
                retry.ask(() -> shop.stock(scenario.sku())).path("available").asInt();
        if (available < availableBefore) {
            throw new WrongResultException("%s of %s are available but %s were before: the stock was not released"
                    .formatted(available, scenario.sku(), availableBefore));
        }
        out.printf("              stock: %s of %s available, as before%n", available, scenario.sku());
    }

    private void followDeliveries(DemoScenario scenario, String orderId, Stopwatch watch) throws InterruptedException {
        var told = new LinkedHashSet<String>();
        List<JsonNode> deliveries = List.of();
        while (watch.isWithin(TIMEOUT)) {
            deliveries = retry.ask(() -> shop.deliveries(orderId));
            deliveries.forEach(delivery -> tell(delivery, told, watch));
            if (isDelivered(scenario, deliveries)) {
                return;
            }
            Thread.sleep(POLL_MS);
        }
        throw new WrongResultException(
                deliveries.isEmpty()
                        ? "it has no notifications; if %s was erased or has no channels, set the preferences again"
                                .formatted(scenario.userId())
                        : "its notifications are %s".formatted(deliveries));
    }

    /// Returns whether the final event was notified, every delivery is sent, and retries occurred as expected.
    private static boolean isDelivered(DemoScenario scenario, List<JsonNode> deliveries) {
        String event = scenario.status().equals("SHIPPED") ? "OrderShipped" : "OrderRejected";
        boolean announced =
                deliveries.stream().anyMatch(delivery -> text(delivery, "type").startsWith(event));
        boolean allSent = deliveries.stream()
                .allMatch(delivery -> text(delivery, "status").equals("SENT"));
        boolean retried = deliveries.stream()
                .anyMatch(delivery -> delivery.path("attempts").size() > 1);
        return announced && allSent && retried == scenario.smsIsRetried();
    }

    private void tell(JsonNode delivery, Set<String> told, Stopwatch watch) {
        String attempts = StreamSupport.stream(delivery.path("attempts").spliterator(), false)
                .map(attempt -> text(attempt, "outcome"))
                .collect(Collectors.joining(", "));
        String story = "%s %s: %s (attempts: %s)"
                .formatted(text(delivery, "channel"), text(delivery, "type"), text(delivery, "status"), attempts);
        if (told.add(story)) {
            out.printf(Locale.ROOT, "     %6.2f s %s%n", watch.seconds(), story);
        }
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).asString("");
    }

    private static void expect(String what, String expected, String actual) {
        if (!expected.equals(actual)) {
            throw new WrongResultException("%s should be %s but is %s".formatted(what, expected, actual));
        }
    }

    private String newTraceId() {
        var bytes = new byte[16];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /// Measures the time since the order was placed.
    private static final class Stopwatch {
        private final long begin = System.nanoTime();

        double seconds() {
            return (System.nanoTime() - begin) / 1e9;
        }

        boolean isWithin(Duration limit) {
            return System.nanoTime() - begin < limit.toNanos();
        }
    }
}
