package io.highwater.outbox.internal.scheduling;

import static java.util.Objects.requireNonNullElse;

import io.highwater.outbox.LogText;
import io.highwater.outbox.scheduling.ScheduleQuery;
import io.highwater.outbox.scheduling.ScheduleRefusedException;
import io.highwater.outbox.scheduling.ScheduleRequest;
import io.highwater.outbox.scheduling.ScheduledMessage;
import io.highwater.outbox.scheduling.ScheduledMessages;
import io.highwater.outbox.schema.SetupException;
import java.security.Principal;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;
import org.springframework.util.MimeType;

/// Serves [ScheduledMessages] at `/actuator/scheduledmessages`.
@WebEndpoint(id = "scheduledmessages")
public class ScheduledMessagesEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledMessagesEndpoint.class);

    private final ScheduledMessages messages;

    ScheduledMessagesEndpoint(ScheduledMessages messages) {
        this.messages = messages;
    }

    /// A page of the list, with the latest actions.
    public record Listing(
            List<ScheduledMessage> messages, @Nullable String nextCursor, List<ScheduledMessages.AuditEntry> audit)
            implements OperationResponseBody {}

    /// @param message null if no such message waits
    public record One(@Nullable ScheduledMessage message) implements OperationResponseBody {}

    /// The members of RFC 9457 that say why a request has failed.
    public record Problem(int status, String detail) implements OperationResponseBody {}

    @ReadOperation
    public WebEndpointResponse<OperationResponseBody> list(
            ScheduledMessage.@Nullable State state,
            @Nullable String name,
            @Nullable String text,
            @Nullable String cursor,
            @Nullable Integer size) {
        return answer(() -> {
            var page = messages.list(new ScheduleQuery(
                    state,
                    requireNonNullElse(name, ""),
                    requireNonNullElse(text, ""),
                    requireNonNullElse(cursor, ""),
                    requireNonNullElse(size, ScheduleQuery.ALL.size())));
            return new Listing(page.messages(), page.nextCursor(), messages.audit());
        });
    }

    @ReadOperation
    public WebEndpointResponse<OperationResponseBody> find(@Selector long id) {
        return answer(() -> messages.find(id)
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
            @Nullable UUID requestId) {
        return answer(() -> {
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
        });
    }

    private static WebEndpointResponse<OperationResponseBody> answer(Supplier<OperationResponseBody> work) {
        OperationResponseBody body;
        try {
            body = work.get();
        } catch (IllegalArgumentException e) {
            body = new Problem(400, String.valueOf(e.getMessage()));
        } catch (ScheduleRefusedException | SetupException e) {
            body = new Problem(409, String.valueOf(e.getMessage()));
        } catch (DataAccessException | TransactionException e) {
            var reason = DueMessagePoller.reasonOf(e);
            LOG.warn("a request for scheduled messages has failed: {}", LogText.of(reason));
            body = new Problem(503, reason);
        }
        return body instanceof Problem problem
                ? new WebEndpointResponse<>(body, problem.status(), MimeType.valueOf("application/problem+json"))
                : new WebEndpointResponse<>(body);
    }
}
