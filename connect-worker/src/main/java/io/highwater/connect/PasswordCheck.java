package io.highwater.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;

/// Basic authentication for the user `operator`. Unlike Apache Kafka's own extension, it leaves `/health` open.
public final class PasswordCheck implements ConnectRestExtension, ContainerRequestFilter {
    static final String SETTING = "highwater.connect.password";

    /// Routes without a password. `tasks` and `fence` are calls between workers, signed with their session key.
    private static final Pattern OPEN =
            Pattern.compile("GET health|POST connectors/[^/]+/tasks|PUT connectors/[^/]+/fence");

    private byte[] expected = {};

    static String header(String password) {
        return "Basic " + Base64.getEncoder().encodeToString(("operator:" + password).getBytes(UTF_8));
    }

    @Override
    public void configure(Map<String, ?> worker) {
        expected = header(Objects.requireNonNull(worker.get(SETTING), SETTING).toString())
                .getBytes(UTF_8);
    }

    @Override
    public void register(ConnectRestExtensionContext context) {
        context.configurable().register(this);
    }

    @Override
    public void filter(ContainerRequestContext request) {
        byte[] given = String.valueOf(request.getHeaderString("Authorization")).getBytes(UTF_8);
        if (!MessageDigest.isEqual(expected, given)
                && !OPEN.matcher(
                                request.getMethod() + " " + request.getUriInfo().getPath(false))
                        .matches()) {
            request.abortWith(Response.status(Response.Status.UNAUTHORIZED)
                    .header("WWW-Authenticate", "Basic realm=\"connect\"")
                    .entity(Map.of("error_code", 401, "message", "Log in as operator"))
                    .build());
        }
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public void close() {}
}
