package io.highwater.console.audit;

import io.highwater.console.kafka.record.Message;
import java.time.Instant;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The audit entry of one action.
///
/// @param outcome `STARTED`, then `DONE`, `REFUSED`, `FAILED` or `UNKNOWN`
/// @param detail why the action did not succeed, or empty
public record AuditEntry(
        String id, Instant at, String who, String action, String reason, String outcome, String detail) {

    /// A form that is sent again may be refused because the first attempt has worked, so a refusal counts least.
    private static final List<String> BY_WEIGHT = List.of("STARTED", "REFUSED", "FAILED", "UNKNOWN", "DONE");

    /// Parses an audit record. A record without an id and an outcome represents a completed action.
    static AuditEntry of(Message message) {
        String who = message.key().text();
        try {
            JsonNode note = JsonMapper.shared().readTree(message.payload().text());
            return new AuditEntry(
                    note.path("id").asString(message.place()),
                    message.at(),
                    who,
                    note.path("action").asString(""),
                    note.path("reason").asString(""),
                    note.path("outcome").asString("DONE"),
                    note.path("detail").asString(""));
        } catch (JacksonException _) {
            return new AuditEntry(
                    message.place(), message.at(), who, "Unreadable record " + message.place(), "", "UNKNOWN", "");
        }
    }

    /// Whether the action has no outcome: it is still running, or the console stopped during it.
    public boolean isOpen() {
        return outcome.equals("STARTED");
    }

    public boolean isRefused() {
        return outcome.equals("REFUSED");
    }

    AuditEntry ended(String how, String why) {
        return new AuditEntry(id, at, who, action, reason, how, why);
    }

    /// Of two records of one action, returns the one that says more about its effect.
    AuditEntry or(AuditEntry other) {
        return BY_WEIGHT.indexOf(other.outcome) > BY_WEIGHT.indexOf(outcome) ? other : this;
    }
}
