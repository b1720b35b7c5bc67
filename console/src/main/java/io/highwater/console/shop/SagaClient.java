package io.highwater.console.shop;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/// The REST client of the saga orchestrator.
@Component
public final class SagaClient {
    private static final int MOST = 10;
    private static final int PAGE = 20;
    private static final JsonMapper EXACT = JsonMapper.builder()
            .enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private final Api api;

    /// @param hasMore whether older ones are left out
    public record Found(List<Saga> items, boolean hasMore) {}

    @HttpExchange("/sagas")
    interface Api {
        @GetExchange("/{id}")
        Saga get(Operator operator, @PathVariable UUID id);

        @GetExchange
        Page find(Operator operator, @RequestParam Map<String, ?> filter, @RequestParam int limit);

        @GetExchange("/{id}/data")
        byte[] data(Operator operator, @PathVariable UUID id);

        @PostExchange("/{id}/signal")
        Saga signal(Operator operator, @PathVariable UUID id, @RequestBody Signal signal);

        @PostExchange("/{id}/{action}")
        Saga act(Operator operator, @PathVariable UUID id, @PathVariable String action, @RequestBody Decision decision);
    }

    /// Newest first.
    public record Page(List<Item> items, @Nullable String nextCursor) {}

    /// A saga in a list.
    ///
    /// @param step that it waits for
    public record Item(
            UUID sagaId,
            String type,
            @JsonAlias("orderId") String businessKey,
            String state,
            String step,
            String reason,
            Instant startedAt)
            implements SagaIdentity {}

    record Decision(String operator, String reason, String step) {}

    record Signal(String operator, String reason, String type, JsonNode message) {}

    SagaClient(Api api) {
        this.api = api;
    }

    public Saga get(Operator operator, UUID id) {
        return api.get(operator, id);
    }

    /// Oldest first: that of the order, then that of its return.
    public List<Saga> ofOrder(Operator operator, UUID orderId) {
        return find(operator, Map.of("orderId", orderId)).items.reversed();
    }

    public boolean existsFor(Operator operator, UUID orderId) {
        return !api.find(operator, Map.of("orderId", orderId), 1).items.isEmpty();
    }

    /// @param state  "" for all
    /// @param cursor "" for the newest
    public Page list(Operator operator, String state, String cursor) {
        var filter = new HashMap<>(Map.of("state", state, "cursor", cursor));
        filter.values().removeIf(String::isEmpty);
        return api.find(operator, filter, PAGE);
    }

    public Found ofTrace(Operator operator, String traceId) {
        return find(operator, Map.of("traceId", traceId));
    }

    /// Those that wait for a decision, then those that run for too long.
    public Found stuck(Operator operator, Duration tooLong) {
        Found waiting = find(operator, Map.of("state", "NEEDS_OPERATOR,SUSPENDED"));
        Found slow = find(operator, Map.of("state", "RUNNING,COMPENSATING", "olderThan", tooLong.toString()));
        return new Found(
                Stream.concat(waiting.items.stream(), slow.items.stream()).toList(), waiting.hasMore || slow.hasMore);
    }

    /// @param step that the operator saw. The action is refused if the saga has moved on meanwhile
    public Saga act(Operator operator, UUID id, String action, String step, String reason) {
        return api.act(operator, id, action, new Decision(operator.name(), reason, step));
    }

    /// As indented JSON.
    public String data(Operator operator, UUID id) {
        return EXACT.readTree(api.data(operator, id)).path("data").toPrettyString();
    }

    /// @param message JSON; blank for a message without fields
    public Saga signal(Operator operator, UUID id, String type, String message, String reason) {
        return api.signal(operator, id, new Signal(operator.name(), reason, type, parse(message)));
    }

    private static JsonNode parse(String message) {
        try {
            return EXACT.readTree(message.isBlank() ? "{}" : message);
        } catch (JacksonException _) {
            throw ProblemException.invalid("The message is not JSON. Write it as {\"field\": \"value\"}.");
        }
    }

    private Found find(Operator operator, Map<String, ?> filter) {
        Page page = api.find(operator, filter, MOST);
        return new Found(
                page.items.stream().map(item -> get(operator, item.sagaId)).toList(), page.nextCursor != null);
    }
}
