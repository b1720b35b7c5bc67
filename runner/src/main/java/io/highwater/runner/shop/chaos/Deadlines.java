package io.highwater.runner.shop.chaos;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// The deadlines that fired in one saga's timeline. A deadline that fires twice appears as a repeated attempt, or as a
/// next attempt that is overdue as soon as it is sent.
///
/// @param repeated the steps whose deadline fired twice
record Deadlines(int fired, List<String> repeated) {
    /// A lower bound for the time between two timeouts. Default step timeouts are ten seconds or more.
    private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(1);

    static Deadlines of(JsonNode saga) {
        var fired = 0;
        var repeated = new ArrayList<String>();
        var overdue = new HashMap<String, JsonNode>();
        for (var entry : saga.path("timeline")) {
            var step = entry.path("step").asString("");
            switch (entry.path("what").asString()) {
                // A compensation restarts the attempt count.
                case "COMMAND_SENT" -> overdue.remove(step);
                case "ANSWER_OVERDUE" -> {
                    fired++;
                    var before = overdue.put(step, entry);
                    if (before != null && repeats(before, entry)) {
                        repeated.add(step);
                    }
                }
                default -> {}
            }
        }
        return new Deadlines(fired, repeated);
    }

    private static boolean repeats(JsonNode before, JsonNode entry) {
        return before.path("detail").equals(entry.path("detail"))
                || timeOf(entry).isBefore(timeOf(before).plus(SHORTEST_TIMEOUT));
    }

    private static Instant timeOf(JsonNode entry) {
        return Instant.parse(entry.path("at").asString());
    }
}
