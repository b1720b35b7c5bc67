package io.highwater.outbox.internal.erasure;

import io.highwater.outbox.erasure.ErasureReport;
import io.highwater.outbox.internal.endpoint.Problem;
import io.highwater.outbox.internal.tenant.OperatorScope;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/// Serves the [Erasure] at `/actuator/erasure`.
@WebEndpoint(id = "erasure")
public class ErasureEndpoint {
    private final Erasers erasers;

    ErasureEndpoint(Erasers erasers) {
        this.erasers = erasers;
    }

    /// @param keys the given keys, and the ids of their sagas, under which other services may keep steps
    public record Check(Set<String> keys) implements OperationResponseBody {}

    public record Done(ErasureReport report) implements OperationResponseBody {}

    /// @param keys one key on each line, because Actuator takes no array
    /// @param dryRun true to check only whether the erasure would be refused
    @WriteOperation
    public WebEndpointResponse<OperationResponseBody> erase(
            String keys, @Nullable Boolean dryRun, @Nullable String tenant) {
        var each = keys.lines().toList();
        return Problem.answer(() -> new OperatorScope(erasers.tenancy(), tenant)
                .asOnlyTenant(() ->
                        Boolean.TRUE.equals(dryRun) ? new Check(erasers.check(each)) : new Done(erasers.erase(each))));
    }
}
