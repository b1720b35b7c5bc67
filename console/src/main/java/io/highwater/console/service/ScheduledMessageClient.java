package io.highwater.console.service;

import io.highwater.console.access.Operator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/// The REST client for one service's scheduled messages.
@HttpExchange(url = "/actuator/scheduledmessages", accept = "application/json")
public interface ScheduledMessageClient {
    /// A page of the list, with the latest actions.
    record Listing(
            List<Message> messages,
            @Nullable String nextCursor,
            List<AuditEntry> audit,
            @Nullable List<String> unreachableTenants) {}

    record One(Message message) {}

    record Message(
            long id,
            @Nullable String name,
            String state,
            String topic,
            @Nullable String key,
            String type,
            Instant dueAt,
            @Nullable String recurrence,
            @Nullable String error,
            @Nullable String tenant) {
        public String label() {
            return Objects.requireNonNullElse(name, type);
        }

        public boolean isPaused() {
            return state.equals("PAUSED");
        }

        public boolean isStopped() {
            return state.equals("STOPPED");
        }
    }

    record AuditEntry(Instant takenAt, String action, String message, String operator, String reason) {}

    /// @param requestId makes a form that is sent twice act once
    record Request(String operator, String reason, UUID requestId, String tenant) {}

    @GetExchange
    Listing list(Operator operator, @RequestParam Map<String, String> query);

    @GetExchange("/{id}")
    One find(Operator operator, @PathVariable long id, @RequestParam String tenant);

    @PostExchange("/{id}/{action}")
    void act(Operator operator, @PathVariable long id, @PathVariable String action, @RequestBody Request request);
}
