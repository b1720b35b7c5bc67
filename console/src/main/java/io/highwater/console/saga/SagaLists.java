package io.highwater.console.saga;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.Reading;
import io.highwater.console.reading.Readings;
import io.highwater.console.saga.SagaClient.Page;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Merges the sagas of all services. Each service is read separately, so an outage hides only that service's sagas.
@Component
public final class SagaLists {
    private final SagaClient sagas;
    private final SagaEndpoints endpoints;
    private final Readings readings;

    /// The combined results of all services. Its methods block until the reads complete.
    ///
    /// @param parts the readings by service name
    public record Merged<T>(Map<String, Reading<Page<T>>> parts, Function<T, UUID> id, int limit) {
        /// Returns the sagas newest first, by their time-ordered ids. Drops duplicates from shared databases.
        public List<T> items() {
            return all().limit(limit).toList();
        }

        public boolean hasMore() {
            return pages().anyMatch(Page::hasMore) || all().count() > limit;
        }

        /// Returns the id after which every service's next page begins, or an empty string on the last page.
        public String nextCursor() {
            return hasMore() && !items().isEmpty() ? id.apply(items().getLast()).toString() : "";
        }

        /// Whether every service has responded, for all of its tenants.
        public boolean isComplete() {
            return problems().isEmpty();
        }

        /// Returns an error for each service whose sagas are missing, wholly or in part.
        public List<Problem> problems() {
            return parts.entrySet().stream()
                    .map(part -> problemOf(part.getKey(), part.getValue()))
                    .filter(problem -> !problem.problem().isEmpty())
                    .toList();
        }

        private Problem problemOf(String service, Reading<Page<T>> part) {
            if (part.isLate()) {
                return new Problem(service + " has not answered yet. Its sagas are missing here.", true);
            }
            Page<T> page = part.content();
            return page == null || page.unreachableTenants().isEmpty()
                    ? new Problem(part.problem(), false)
                    : new Problem(
                            "%s cannot reach the databases of the tenants %s. Their sagas are missing here."
                                    .formatted(service, String.join(", ", page.unreachableTenants())),
                            false);
        }

        private Stream<Page<T>> pages() {
            return parts.values().stream().flatMap(part -> Stream.ofNullable(part.content()));
        }

        private Stream<T> all() {
            var seen = new HashSet<UUID>();
            return pages().flatMap(page -> page.items().stream())
                    .filter(saga -> seen.add(id.apply(saga)))
                    .sorted(Comparator.comparing(id).reversed());
        }
    }

    /// The error of a [Reading], and whether it is a timeout.
    public record Problem(String problem, boolean isLate) {}

    SagaLists(SagaClient sagas, SagaEndpoints endpoints, Readings readings) {
        this.sagas = sagas;
        this.endpoints = endpoints;
        this.readings = readings;
    }

    /// @param state the states to filter by, separated by commas, or empty for all
    /// @param search a saga's id, business key or trace id, or the end of its key; empty for all
    /// @param cursor empty for the first page
    public Merged<SagaSummary> page(Operator operator, String state, String search, String cursor, int limit) {
        var filter = new HashMap<>(Map.of("state", state, "search", search, "cursor", cursor));
        filter.values().removeIf(String::isEmpty);
        return new Merged<>(
                ofEach(service -> readings.start(
                        () -> sagas.list(operator, service, filter, limit), "sagas", service, filter, limit)),
                SagaSummary::sagaId,
                limit);
    }

    /// Returns the newest sagas. Unlike [#page], it falls back to the previous result of a slow service.
    public Merged<SagaSummary> latest(Operator operator, int limit) {
        return new Merged<>(
                ofEach(service -> readings.latest(
                        () -> sagas.list(operator, service, Map.of(), limit), "latest sagas", service, limit)),
                SagaSummary::sagaId,
                limit);
    }

    public Merged<Saga> ofTrace(Operator operator, String traceId) {
        return new Merged<>(
                ofEach(service -> readings.start(
                        () -> sagas.find(operator, service, Map.of("traceId", traceId)),
                        "sagas of a trace",
                        service,
                        traceId)),
                Saga::sagaId,
                Integer.MAX_VALUE);
    }

    /// Returns the sagas that need an operator's decision or have run for too long.
    public Merged<Saga> stuck(Operator operator, Duration tooLong) {
        return new Merged<>(
                ofEach(service -> readings.latest(() -> stuck(operator, service, tooLong), "stuck sagas", service)),
                Saga::sagaId,
                Integer.MAX_VALUE);
    }

    /// Returns the parked inputs whose delivery fails, by service.
    public Map<String, Reading<SagaClient.FailedInputs>> failedInputs(Operator operator) {
        return ofEach(service -> readings.start(() -> sagas.failedInputs(operator, service), "failed inputs", service));
    }

    private Page<Saga> stuck(Operator operator, String service, Duration tooLong) {
        var waiting = sagas.find(operator, service, Map.of("state", "NEEDS_OPERATOR,SUSPENDED"));
        var slow =
                sagas.find(operator, service, Map.of("state", "RUNNING,COMPENSATING", "olderThan", tooLong.toString()));
        return new Page<>(
                Stream.concat(waiting.items().stream(), slow.items().stream()).toList(),
                waiting.hasMore() || slow.hasMore(),
                waiting.unreachableTenants());
    }

    private <T> Map<String, T> ofEach(Function<String, T> read) {
        var parts = new TreeMap<String, T>();
        endpoints.services().forEach(service -> parts.put(service, read.apply(service)));
        return parts;
    }
}
