package io.highwater.console.service;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The combined `/actuator/health` reports of a service's instances.
///
/// @param failing the components that are `DOWN`, such as `db`
/// @param stopped why listeners have stopped
/// @param waitingFor the dependencies that listeners wait for; entries for the database begin with `jdbc:`
/// @param openCircuits the channels whose provider's circuit breaker has opened
/// @param refusing why admission control rejects new requests
/// @param losses descriptions of the records that listeners have missed
/// @param waits what the components that are `WAITING` wait for
/// @param well how many of the `instances` respond and have no failing component
public record Health(
        Answer answer,
        List<String> failing,
        List<String> stopped,
        List<String> waitingFor,
        List<String> openCircuits,
        List<String> refusing,
        List<String> losses,
        List<Wait> waits,
        int well,
        int instances) {
    /// Creates the health of a single instance that rejects no requests and has missed no records.
    public Health(
            Answer answer,
            List<String> failing,
            List<String> stopped,
            List<String> waitingFor,
            List<String> openCircuits) {
        this(answer, failing, stopped, waitingFor, openCircuits, List.of(), List.of(), List.of());
    }

    private Health(
            Answer answer,
            List<String> failing,
            List<String> stopped,
            List<String> waitingFor,
            List<String> openCircuits,
            List<String> refusing,
            List<String> losses,
            List<Wait> waits) {
        this(
                answer,
                failing,
                stopped,
                waitingFor,
                openCircuits,
                refusing,
                losses,
                waits,
                answer == Answer.GIVEN && failing.isEmpty() ? 1 : 0,
                1);
    }

    /// One entry of a health component's detail `waitingFor`.
    public record Wait(String component, String awaited) {}

    /// The outcome of the health request, best first.
    public enum Answer {
        GIVEN,
        /// The process is alive, but its health checks time out.
        HANGS,
        NONE
    }

    /// Returns a health without any findings.
    public static Health of(Answer answer) {
        return new Health(answer, List.of(), List.of(), List.of(), List.of());
    }

    static Health of(JsonNode report) {
        JsonNode components = report.path("components");
        JsonNode listeners = components.path("listeners").path("details");
        return new Health(
                Answer.GIVEN,
                namesWith(
                        components,
                        component -> component.path("status").asString("").equals("DOWN")),
                texts(listeners.path("reasons")),
                texts(listeners.path("waitingFor")),
                namesWith(components.path("providers").path("details"), Health::isFailing),
                components.at("/admission/details/cause").stringValueOpt().stream()
                        .toList(),
                texts(components.at("/lostRecords/details/losses")),
                components.propertyStream().flatMap(Health::waitsOf).toList());
    }

    /// Merges two reports. Other instances replace one that is down; a running one keeps its partitions and
    /// findings.
    Health and(Health other) {
        return new Health(
                Collections.min(List.of(answer, other.answer)),
                union(failing, other.failing),
                union(stopped, other.stopped),
                union(waitingFor, other.waitingFor),
                union(openCircuits, other.openCircuits),
                union(refusing, other.refusing),
                union(losses, other.losses),
                union(waits, other.waits),
                well + other.well,
                instances + other.instances);
    }

    private static <T> List<T> union(List<T> some, List<T> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }

    public boolean isDown() {
        return answer == Answer.NONE;
    }

    /// Whether the database is down. A hanging health check counts, as no other check waits for another process.
    public boolean missesDatabase() {
        return answer == Answer.HANGS
                || failing.contains("db")
                || waitingFor.stream().anyMatch(what -> what.startsWith("jdbc:"));
    }

    /// Whether a provider fails. A half-open circuit alone does not count: it stays so until a message is sent.
    private static boolean isFailing(JsonNode provider) {
        return provider.path("failing").asBoolean(false)
                || provider.path("circuitBreaker").asString("").matches("(FORCED_)?OPEN");
    }

    private static Stream<Wait> waitsOf(Map.Entry<String, JsonNode> component) {
        JsonNode awaited = component.getValue().at("/details/waitingFor");
        return (awaited.isString() ? Stream.of(awaited) : awaited.valueStream())
                .map(each -> new Wait(component.getKey(), each.asString("")));
    }

    private static List<String> namesWith(JsonNode parts, Predicate<JsonNode> condition) {
        return parts.propertyStream()
                .filter(part -> condition.test(part.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> texts(JsonNode values) {
        return values.valueStream().map(value -> value.asString("")).toList();
    }
}
