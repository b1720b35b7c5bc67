package io.highwater.outbox.internal.scheduling;

import static java.util.Objects.requireNonNullElse;

import io.highwater.outbox.internal.endpoint.Problem;
import io.highwater.outbox.internal.tenant.OperatorScope;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.scheduling.ScheduleQuery;
import io.highwater.outbox.scheduling.ScheduleRequest;
import io.highwater.outbox.scheduling.ScheduledMessage;
import io.highwater.outbox.scheduling.ScheduledMessages;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/// Serves [ScheduledMessages] at `/actuator/scheduledmessages`. With tenants, the list has one after the other.
@WebEndpoint(id = "scheduledmessages")
public class ScheduledMessagesEndpoint {
    private final ScheduledMessages messages;
    private final Tenancy tenancy;

    ScheduledMessagesEndpoint(ScheduledMessages messages, Tenancy tenancy) {
        this.messages = messages;
        this.tenancy = tenancy;
    }

    /// A page of the list, with the latest actions of its tenants.
    ///
    /// @param unreachableTenants those that the page lacks, because their database is down
    public record Listing(
            List<ScheduledMessage> messages,
            @Nullable String nextCursor,
            List<ScheduledMessages.AuditEntry> audit,
            List<String> unreachableTenants)
            implements OperationResponseBody {}

    /// @param message null if no such message waits
    public record One(@Nullable ScheduledMessage message) implements OperationResponseBody {}

    @ReadOperation
    public WebEndpointResponse<OperationResponseBody> list(
            ScheduledMessage.@Nullable State state,
            @Nullable String name,
            @Nullable String text,
            @Nullable String cursor,
            @Nullable Integer size,
            @Nullable String tenant) {
        return Problem.answer(() -> list(
                new OperatorScope(tenancy, tenant),
                new ScheduleQuery(
                        state,
                        requireNonNullElse(name, ""),
                        requireNonNullElse(text, ""),
                        requireNonNullElse(cursor, ""),
                        requireNonNullElse(size, ScheduleQuery.ALL.size()))));
    }

    /// With tenants, a cursor is that of one tenant's list, after the tenant and a tab.
    private Listing list(OperatorScope scope, ScheduleQuery query) {
        var start = tenancy.hasTenants() ? query.cursor().indexOf('\t') + 1 : 0;
        var first = query.cursor().substring(0, Math.max(0, start - 1));
        var found = new ArrayList<ScheduledMessage>();
        var audit = new ArrayList<ScheduledMessages.AuditEntry>();
        String next = null;
        for (var tenant : scope.tenants()) {
            if (next != null || tenant.compareTo(first) < 0) {
                continue;
            }
            var prefix = tenancy.hasTenants() ? tenant + '\t' : "";
            if (found.size() == query.size()) {
                next = prefix;
                continue;
            }
            var rest = query.withCursor(tenant.equals(first) ? query.cursor().substring(start) : "")
                    .withSize(query.size() - found.size());
            var page = scope.query(tenant, () -> {
                audit.addAll(messages.audit());
                return messages.list(rest);
            });
            page.ifPresent(it -> found.addAll(it.messages()));
            next = page.map(ScheduledMessages.Page::nextCursor)
                    .map(prefix::concat)
                    .orElse(null);
        }
        audit.sort(Comparator.comparing(ScheduledMessages.AuditEntry::takenAt).reversed());
        return new Listing(found, next, audit.stream().limit(20).toList(), scope.unreachable());
    }

    @ReadOperation
    public WebEndpointResponse<OperationResponseBody> find(@Selector long id, @Nullable String tenant) {
        return Problem.answer(() -> new OperatorScope(tenancy, tenant)
                .asOnlyTenant(() -> messages.find(id))
                .<OperationResponseBody>map(One::new)
                .orElseGet(() -> new Problem(404, "No message with the id %s waits.".formatted(id))));
    }

    /// @param operator the name for the audit, unless the request has a login
    @WriteOperation
    public WebEndpointResponse<OperationResponseBody> act(
            @Nullable Principal login,
            @Selector long id,
            @Selector String action,
            @Nullable String operator,
            @Nullable String reason,
            @Nullable UUID requestId,
            @Nullable String tenant) {
        return Problem.answer(() -> new OperatorScope(tenancy, tenant).asOnlyTenant(() -> {
            var request = new ScheduleRequest(
                    login != null ? login.getName() : requireNonNullElse(operator, "operator"),
                    requireNonNullElse(reason, ""),
                    requireNonNullElse(requestId, UUID.randomUUID()));
            switch (action) {
                case "pause" -> messages.pause(id, request);
                case "resume" -> messages.resume(id, request);
                case "send-now" -> messages.sendNow(id, request);
                case "cancel" -> messages.cancel(id, request);
                default -> throw new IllegalArgumentException("the action must be pause, resume, send-now or cancel");
            }
            return new One(messages.find(id).orElse(null));
        }));
    }
}
