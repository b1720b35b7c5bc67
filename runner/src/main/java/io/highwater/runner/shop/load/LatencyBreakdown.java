package io.highwater.runner.shop.load;

import io.highwater.runner.WrongResultException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/// One order's latency by stage, from its due time until its shipping notification was sent.
///
/// @param stages the duration of each stage, in order; they add up to the total latency
record LatencyBreakdown(Map<String, Duration> stages) {
    private static final String LAST_STEP = "ship-order";

    /// Computes the stages from the timestamps that the services report.
    static LatencyBreakdown of(Instant due, JsonNode order, JsonNode saga, List<JsonNode> deliveries) {
        var ends = new LinkedHashMap<String, Instant>();
        ends.put("order stored", time(order, "placedAt"));
        for (var entry : saga.path("timeline")) {
            switch (entry.path("what").asString()) {
                case "STARTED" -> ends.putIfAbsent("saga begun", time(entry, "at"));
                case "STEP_SUCCEEDED" -> ends.putIfAbsent(entry.path("step").asString(), time(entry, "at"));
                default -> {
                    // Other entries do not end a stage.
                }
            }
        }
        // The notification follows the shipment event directly, in parallel with the saga's last reply.
        ends.put(LAST_STEP, shippedAt(order));
        var news = firstNews(deliveries, "OrderShipped");
        ends.put("notification stored", time(news, "createdAt"));
        ends.put("notification sent", time(news, "sentAt"));
        return new LatencyBreakdown(between(due, ends));
    }

    /// Returns the earliest sent delivery of an event.
    static JsonNode firstNews(List<JsonNode> deliveries, String event) {
        return deliveries.stream()
                .filter(delivery -> delivery.path("type").asString("").startsWith(event))
                .min((one, other) -> time(one, "sentAt").compareTo(time(other, "sentAt")))
                .orElseThrow(() ->
                        new WrongResultException("no notification was sent for %s: %s".formatted(event, deliveries)));
    }

    static Instant time(JsonNode node, String field) {
        return Instant.parse(node.path(field).asString());
    }

    private static Instant shippedAt(JsonNode order) {
        return StreamSupport.stream(order.path("history").spliterator(), false)
                .filter(step -> step.path("status").asString().equals("SHIPPED"))
                .map(step -> time(step, "at"))
                .findFirst()
                .orElseThrow(() -> new WrongResultException("an order was not shipped: " + order));
    }

    private static Map<String, Duration> between(Instant begin, Map<String, Instant> ends) {
        var stages = new LinkedHashMap<String, Duration>();
        var last = begin;
        for (var end : ends.entrySet()) {
            stages.put(end.getKey(), Duration.between(last, end.getValue()));
            last = end.getValue();
        }
        return stages;
    }
}
