package io.highwater.outbox.web.internal;

import io.highwater.outbox.web.Violation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import tools.jackson.databind.json.JsonMapper;

/// Responds with a problem detail to requests that Tomcat rejects before any controller, such as `/trips/%00`.
public final class ProblemReport extends ErrorReportValve {
    private static final Logger LOG = LoggerFactory.getLogger(ProblemReport.class);

    private final JsonMapper json;

    /// @param json the mapper that also writes the problem details of the controller advice
    public ProblemReport(JsonMapper json) {
        this.json = json;
    }

    @Override
    protected void report(Request request, Response response, @Nullable Throwable thrown) {
        int code = response.getStatus();
        if (code < HttpStatus.BAD_REQUEST.value() || response.getContentWritten() > 0 || !response.setErrorReported()) {
            return;
        }
        try {
            response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
            response.setCharacterEncoding(StandardCharsets.UTF_8);
            var writer = response.getReporter();
            if (writer != null) {
                writer.write(json.writeValueAsString(problem(code, request)));
                response.finishResponse();
            }
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("a client disconnected before the error response was written");
        }
    }

    private static ProblemDetail problem(int code, Request request) {
        var status = HttpStatus.resolve(code);
        if (status != HttpStatus.BAD_REQUEST) {
            return ProblemDetail.forStatus(status == null ? HttpStatus.INTERNAL_SERVER_ERROR : status);
        }
        var reason = "must be percent-encoded UTF-8 without %00 or %5C, and the headers must be well-formed";
        return Problems.of(
                status,
                "The request cannot be read: its path " + reason,
                List.of(new Violation("path", reason, request.getRequestURI())));
    }
}
