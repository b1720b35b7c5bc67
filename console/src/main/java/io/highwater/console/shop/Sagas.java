package io.highwater.console.shop;

import io.highwater.console.access.Operator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/// The saga orchestrator.
@Component
public final class Sagas {
    private static final int MOST = 10;

    private final ServiceClient service;

    /// @param hasMore whether older ones are left out
    public record Found(List<Saga> items, boolean hasMore) {}

    private record Page(List<Item> items, @Nullable String nextCursor) {}

    private record Item(UUID sagaId) {}

    Sagas(Environment settings) {
        service = new ServiceClient("saga-orchestrator", settings);
    }

    public Saga get(Operator operator, UUID id) {
        return service.get(operator, Saga.class, "/sagas/{id}", id);
    }

    /// Oldest first: that of the order, then that of its return.
    public List<Saga> ofOrder(Operator operator, UUID orderId) {
        return find(operator, "orderId={id}", orderId).items.reversed();
    }

    public Found ofTrace(Operator operator, String traceId) {
        return find(operator, "traceId={id}", traceId);
    }

    /// Those that wait for a decision, then those that run for too long.
    public Found stuck(Operator operator, Duration tooLong) {
        Found waiting = find(operator, "state=NEEDS_OPERATOR,SUSPENDED");
        Found slow = find(operator, "state=RUNNING,COMPENSATING&olderThan={age}", tooLong);
        return new Found(
                Stream.concat(waiting.items.stream(), slow.items.stream()).toList(), waiting.hasMore || slow.hasMore);
    }

    /// @param step that the operator saw. The action is refused if the saga has moved on meanwhile
    public Saga act(Operator operator, UUID id, String action, String step, String reason) {
        var body = Map.of("operator", operator.name(), "reason", reason, "step", step);
        return service.post(operator, Saga.class, body, "/sagas/{id}/{action}", id, action);
    }

    private Found find(Operator operator, String filter, Object... variables) {
        Page page = service.get(operator, Page.class, "/sagas?limit=" + MOST + "&" + filter, variables);
        return new Found(
                page.items.stream().map(item -> get(operator, item.sagaId)).toList(), page.nextCursor != null);
    }
}
