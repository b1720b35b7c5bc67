package io.highwater.outbox.internal.endpoint;

import io.highwater.outbox.LogText;
import io.highwater.outbox.erasure.ErasureRefusedException;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.scheduling.ScheduleRefusedException;
import io.highwater.outbox.schema.SetupException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;
import org.springframework.util.MimeType;

/// The members of RFC 9457 that say why a request to an Actuator endpoint has failed.
public record Problem(int status, String detail) implements OperationResponseBody {
    private static final Logger LOG = LoggerFactory.getLogger(Problem.class);

    /// Returns the result of `work`, or the problem for its refusal or failure.
    public static WebEndpointResponse<OperationResponseBody> answer(Supplier<OperationResponseBody> work) {
        OperationResponseBody body;
        try {
            body = work.get();
        } catch (IllegalArgumentException e) {
            body = new Problem(400, String.valueOf(e.getMessage()));
        } catch (ScheduleRefusedException | ErasureRefusedException | SetupException e) {
            body = new Problem(409, String.valueOf(e.getMessage()));
        } catch (DataAccessException | TransactionException e) {
            var reason = Failure.reasonOf(e);
            LOG.warn("an operator's request has failed: {}", LogText.of(reason));
            body = new Problem(503, reason);
        }
        return body instanceof Problem problem
                ? new WebEndpointResponse<>(body, problem.status(), MimeType.valueOf("application/problem+json"))
                : new WebEndpointResponse<>(body);
    }
}
