package io.highwater.listeners.internal.readmodel;

import io.highwater.outbox.LogText;
import io.highwater.outbox.consume.ReadModelStatus;
import io.highwater.outbox.consume.ReplayRefusedException;
import io.highwater.outbox.consume.ReplayRequest;
import java.security.Principal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.MimeType;

/// Serves `GET /actuator/readmodels`, and `POST /actuator/readmodels` for a replay. The group is in the body, because
/// it can be any text.
@WebEndpoint(id = "readmodels")
public class ReadModelsEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(ReadModelsEndpoint.class);

    private final ReadModelManager models;

    public ReadModelsEndpoint(ReadModelManager models) {
        this.models = models;
    }

    /// The answer to `GET`.
    public record Report(List<ReadModelStatus> readModels) implements OperationResponseBody {}

    /// The answer to `POST`.
    public record Replaying(ReadModelStatus readModel) implements OperationResponseBody {}

    /// The members of RFC 9457 that say why a request has failed.
    public record Problem(int status, String detail) implements OperationResponseBody {}

    @ReadOperation
    public Report readModels() {
        return new Report(models.all());
    }

    /// @param operator the name for the audit, unless the request has a login
    /// @param generation the generation that the caller has seen, which makes the request safe to repeat
    @WriteOperation
    public WebEndpointResponse<OperationResponseBody> replay(
            @Nullable Principal login,
            @Nullable String group,
            @Nullable String operator,
            @Nullable String reason,
            @Nullable Boolean acceptMissingRecords,
            @Nullable Integer generation) {
        if (group == null) {
            return problem(400, "the group is missing");
        }
        ReplayRequest request;
        try {
            request = new ReplayRequest(
                    login != null ? login.getName() : Objects.requireNonNullElse(operator, "operator"),
                    Objects.requireNonNullElse(reason, ""),
                    Boolean.TRUE.equals(acceptMissingRecords));
        } catch (IllegalArgumentException e) {
            return problem(400, String.valueOf(e.getMessage()));
        }
        try {
            return new WebEndpointResponse<>(new Replaying(models.replay(group, request, generation)), 202);
        } catch (ReplayRefusedException e) {
            LOG.info("refused a replay by {}: {}", LogText.of(request.operator()), e.getMessage());
            return problem(409, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.error("the replay of the read model {} has failed to begin", LogText.of(group), e);
            return problem(503, "The replay has failed to begin: " + NestedExceptionUtils.getMostSpecificCause(e));
        }
    }

    private static WebEndpointResponse<OperationResponseBody> problem(int status, String detail) {
        return new WebEndpointResponse<>(
                new Problem(status, detail), status, MimeType.valueOf("application/problem+json"));
    }
}
