package io.highwater.runner.shop.chaos;

import io.highwater.contracts.Topics;
import io.highwater.runner.PlatformException;
import io.highwater.runner.shop.chaos.OrderWorkload.Placed;
import io.highwater.runner.shop.demo.ShopClient;
import io.highwater.runner.shop.reconcile.Comparison;
import io.highwater.runner.workload.TopicReader;
import io.highwater.runner.workload.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Checks the platform's guarantees against the outcome of a set of orders.
final class InvariantChecker {
    private static final Duration TIMEOUT = Duration.ofMinutes(6);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Set<String> FINAL_STATES = Set.of("SHIPPED", "REJECTED");

    /// The accepted outcome of a saga that timed out, because of overload or a long outage.
    private static final String GIVEN_UP = "REJECTED TIMED_OUT";

    private static final Set<String> SKUS = Set.of("book", "lamp", "unicorn");

    private final ShopClient shop;
    private final Map<String, Object> cluster;
    private final Comparison comparison;
    private final Map<String, Long> onHandBefore = new TreeMap<>();
    private final Map<String, JsonNode> ended = new LinkedHashMap<>();
    private final Map<String, List<JsonNode>> deliveries = new LinkedHashMap<>();
    private final Map<String, Deadlines> deadlines = new LinkedHashMap<>();

    /// @param cluster the Kafka client properties
    InvariantChecker(ShopClient shop, Map<String, Object> cluster) {
        this.shop = shop;
        this.cluster = cluster;
        this.comparison = new Comparison(shop.addresses(), cluster, _ -> {});
    }

    /// Waits for earlier orders to finish, and records the initial stock. Call it before placing the first order.
    void open() throws InterruptedException {
        var calm =
                eventually("earlier orders end", () -> shop.hasMovingSagas() ? List.of("sagas still run") : List.of());
        if (!calm.complaints().isEmpty()) {
            throw new PlatformException(
                    "the platform is busy with other orders: " + String.join(", ", calm.complaints()));
        }
        for (var sku : SKUS) {
            onHandBefore.put(sku, onHand(sku));
        }
    }

    /// Checks each invariant, retrying until it holds or times out.
    List<Verdict> check(List<Placed> orders, List<String> users) throws InterruptedException {
        return List.of(
                eventually("every accepted order came to a clean end", () -> unfinished(orders)),
                eventually("everybody was told of everything, once", () -> untold(orders)),
                eventually("stock and credit balance", () -> unbalanced(orders, users)),
                eventually("each customer heard in the order in which it happened", () -> disordered(users)),
                eventually("no deadline of a saga fired twice", () -> repeatedDeadlines(orders)));
    }

    /// Returns the order count per outcome, such as `{REJECTED CREDIT_EXCEEDED=5, SHIPPED=90}`.
    String ends() {
        return ended.values().stream()
                .collect(Collectors.groupingBy(InvariantChecker::end, TreeMap::new, Collectors.counting()))
                .toString();
    }

    private static String end(JsonNode order) {
        return (order.path("status").asString() + " " + order.path("reason").asString("")).strip();
    }

    /// Counts the deliveries that the platform has flagged as possible duplicates after a lost provider response.
    long possibleDuplicates() {
        return deliveries.values().stream()
                .flatMap(List::stream)
                .filter(delivery -> delivery.path("duplicatePossible").asBoolean())
                .count();
    }

    int firedDeadlines() {
        return deadlines.values().stream().mapToInt(Deadlines::fired).sum();
    }

    private interface Check {
        List<String> complaints() throws InterruptedException;
    }

    private static Verdict eventually(String promise, Check check) throws InterruptedException {
        var giveUpAt = Instant.now().plus(TIMEOUT);
        while (true) {
            var complaints = complaints(check);
            if (complaints.isEmpty() || Instant.now().isAfter(giveUpAt)) {
                return new Verdict(promise, complaints);
            }
            Thread.sleep(PAUSE);
        }
    }

    private static List<String> complaints(Check check) throws InterruptedException {
        try {
            return check.complaints();
        } catch (PlatformException e) { // a process is still restarting
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    private List<String> unfinished(List<Placed> orders) throws InterruptedException {
        var complaints = new ArrayList<String>();
        for (var placed : orders) {
            var id = placed.orderId();
            var order = ended.containsKey(id) ? ended.get(id) : shop.order(id);
            if (FINAL_STATES.contains(order.path("status").asString())) {
                ended.put(id, order);
            }
            if (!Set.of(placed.end(), GIVEN_UP).contains(end(order))) {
                complaints.add("order %s should be %s but is %s".formatted(id, placed.end(), end(order)));
            }
        }
        return complaints;
    }

    private List<String> untold(List<Placed> orders) throws InterruptedException {
        var complaints = new ArrayList<String>();
        for (var placed : orders) {
            var id = placed.orderId();
            var order = ended.get(id);
            if (order != null && !(deliveries.containsKey(id) && isTold(order, deliveries.get(id)))) {
                deliveries.put(id, shop.deliveries(id));
                if (!isTold(order, deliveries.get(id))) {
                    complaints.add("order %s is %s, its notifications are %s"
                            .formatted(id, order.path("status").asString(), summary(deliveries.get(id))));
                }
            }
        }
        return complaints;
    }

    /// Returns whether each event of the order was sent exactly once on every channel used for the order.
    private static boolean isTold(JsonNode order, List<JsonNode> deliveries) {
        var events = order.path("status").asString().equals("SHIPPED")
                ? Set.of("OrderPlaced", "OrderConfirmed", "OrderShipped")
                : Set.of("OrderPlaced", "OrderRejected");
        var channels = deliveries.stream()
                .map(delivery -> delivery.path("channel").asString())
                .distinct()
                .count();
        var told = deliveries.stream()
                .filter(delivery -> delivery.path("status").asString().equals("SENT"))
                .map(InvariantChecker::eventAndChannel)
                .toList();
        return channels > 0
                && told.size() == deliveries.size()
                && told.size() == events.size() * channels
                && Set.copyOf(told).size() == told.size()
                && told.stream().allMatch(text -> events.contains(text.substring(0, text.indexOf(' '))));
    }

    private static String eventAndChannel(JsonNode delivery) {
        var type = delivery.path("type").asString();
        return type.substring(0, Math.max(0, type.lastIndexOf(".v"))) + " "
                + delivery.path("channel").asString();
    }

    private static String summary(List<JsonNode> deliveries) {
        return deliveries.stream()
                .map(delivery -> eventAndChannel(delivery) + " "
                        + delivery.path("status").asString())
                .toList()
                .toString();
    }

    /// Applies the rules of `reconcile`, and detects duplicate orders by comparing stock with those placed.
    private List<String> unbalanced(List<Placed> orders, List<String> users) throws InterruptedException {
        var complaints = new ArrayList<String>();
        var own = new HashSet<>(users);
        own.addAll(SKUS);
        orders.forEach(order -> own.add(order.orderId()));
        comparison.run(Duration.ZERO, (subject, finding) -> {
            if (own.contains(subject.key())) {
                complaints.add(subject + ": " + finding.reason());
            }
        });
        for (var sku : SKUS) {
            var ordered = orders.stream()
                    .filter(order -> order.sku().equals(sku) && isShipped(order))
                    .mapToLong(Placed::quantity)
                    .sum();
            var left = onHandBefore.getOrDefault(sku, 0L) - onHand(sku);
            if (left != ordered) {
                complaints.add("%s of %s should have left the shelf but %s have".formatted(ordered, sku, left));
            }
        }
        return complaints;
    }

    private long onHand(String sku) throws InterruptedException {
        return shop.stock(sku).path("onHand").asLong();
    }

    private boolean isShipped(Placed order) {
        var end = ended.get(order.orderId());
        return end != null && end.path("status").asString().equals("SHIPPED");
    }

    private List<String> disordered(List<String> users) {
        var complaints = new ArrayList<String>();
        var logged = eventIds(users);
        users.forEach(user -> {
            var events = logged.getOrDefault(user, List.of());
            var byChannel = deliveries.values().stream()
                    .flatMap(List::stream)
                    .filter(delivery -> delivery.path("userId").asString().equals(user))
                    .filter(delivery -> delivery.has("sentAt"))
                    .sorted(Comparator.comparing(
                            delivery -> Instant.parse(delivery.path("sentAt").asString())))
                    .collect(Collectors.groupingBy(
                            delivery -> delivery.path("channel").asString()));
            byChannel.forEach((channel, sent) -> {
                var places = sent.stream()
                        .map(delivery -> events.indexOf(delivery.path("eventId").asString()))
                        .toList();
                if (!places.equals(places.stream().sorted().toList())) {
                    complaints.add("%s was notified by %s out of order, of the events at positions %s"
                            .formatted(user, channel, places));
                }
            });
        });
        return complaints;
    }

    private List<String> repeatedDeadlines(List<Placed> orders) throws InterruptedException {
        var complaints = new ArrayList<String>();
        for (var placed : orders) {
            var id = placed.orderId();
            var ofOrder = deadlines.containsKey(id) ? deadlines.get(id) : Deadlines.of(shop.saga(id));
            deadlines.put(id, ofOrder);
            ofOrder.repeated()
                    .forEach(step -> complaints.add("a deadline of %s fired twice for order %s".formatted(step, id)));
        }
        return complaints;
    }

    /// Returns the ids of each user's order events in log order.
    private Map<String, List<String>> eventIds(List<String> users) {
        var ids = new LinkedHashMap<String, List<String>>();
        new TopicReader(cluster, Set.of(Topics.ORDERS_EVENTS)).read(message -> {
            if (users.contains(message.key())) {
                ids.computeIfAbsent(message.key(), _ -> new ArrayList<>()).add(TopicReader.header(message, "ce_id"));
            }
        });
        return ids;
    }
}
