package io.highwater.relay.operations;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/// Builds RFC 9457 problem responses in the same format as the services.
final class Problems {
    private Problems() {}

    static WebEndpointResponse<Object> of(HttpStatus status, String detail) {
        return response(status, Map.of("title", status.getReasonPhrase(), "status", status.value(), "detail", detail));
    }

    /// @param reason the rest of a sentence that begins with the field's name
    static WebEndpointResponse<Object> violation(
            HttpStatus status, String field, @Nullable String value, String reason) {
        var violation = Map.of("field", field, "value", value == null ? "" : value, "reason", reason);
        return response(
                status,
                Map.of(
                        "title", status.getReasonPhrase(),
                        "status", status.value(),
                        "detail", field + " " + reason,
                        "violations", List.of(violation)));
    }

    private static WebEndpointResponse<Object> response(HttpStatus status, Map<String, Object> problem) {
        return new WebEndpointResponse<>(problem, status.value(), MediaType.APPLICATION_PROBLEM_JSON);
    }
}
