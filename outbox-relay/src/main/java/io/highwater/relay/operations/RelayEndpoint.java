package io.highwater.relay.operations;

import io.highwater.relay.source.SourceStatus;
import io.highwater.relay.supervision.Relays;
import io.highwater.relay.supervision.Relays.Action;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Serves `GET /actuator/relay`, `GET /actuator/relay/{source}`, and `POST /actuator/relay/{source}` with `{"action":
/// "pause" | "resume" | "resnapshot"}`.
@Component
@WebEndpoint(id = "relay")
public class RelayEndpoint {
    private final Relays relays;

    RelayEndpoint(Relays relays) {
        this.relays = relays;
    }

    @ReadOperation
    public Map<String, Map<String, SourceStatus>> sources() {
        return Map.of("sources", relays.statuses());
    }

    @ReadOperation
    public WebEndpointResponse<Object> source(@Selector String source) {
        return relays.status(source)
                .map(status -> new WebEndpointResponse<Object>(status))
                .orElseGet(() -> unknown(source));
    }

    /// Starts an action asynchronously, and returns the source's current status.
    @WriteOperation
    public WebEndpointResponse<Object> act(@Selector String source, @Nullable String action) {
        var wanted = Arrays.stream(Action.values())
                .filter(known -> nameOf(known).equalsIgnoreCase(action))
                .findFirst();
        if (wanted.isEmpty()) {
            var names = Arrays.stream(Action.values()).map(RelayEndpoint::nameOf);
            return refusal(HttpStatus.BAD_REQUEST, "action", action, names.collect(Collectors.joining(", ")));
        }
        try {
            return relays.act(source, wanted.get()) ? source(source) : unknown(source);
        } catch (UncheckedIOException failed) {
            return Problems.of(
                    HttpStatus.SERVICE_UNAVAILABLE, "The pause cannot be stored or ended: " + failed.getMessage());
        }
    }

    private static String nameOf(Action action) {
        return action.name().toLowerCase(Locale.ROOT);
    }

    private WebEndpointResponse<Object> unknown(String source) {
        return refusal(
                HttpStatus.NOT_FOUND,
                "source",
                source,
                String.join(", ", relays.statuses().keySet()));
    }

    private static WebEndpointResponse<Object> refusal(
            HttpStatus status, String field, @Nullable String value, String allowed) {
        return Problems.violation(status, field, value, "must be one of " + allowed);
    }
}
