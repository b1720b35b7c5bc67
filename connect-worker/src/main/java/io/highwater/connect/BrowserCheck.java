package io.highwater.connect;

import io.highwater.rest.BrowserRules;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;

/// Applies the [BrowserRules] to every route except `/health`. A password does not replace them, because a browser that
/// has cached it also sends it with cross-site form posts.
public final class BrowserCheck implements ConnectRestExtension, ContainerRequestFilter {
    static final String HOSTS = "highwater.rest.hosts";
    static final String ORIGINS = "highwater.rest.origins";

    private BrowserRules rules = new BrowserRules(Set.of(), Set.of());

    @Override
    public void configure(Map<String, ?> worker) {
        // Browsers do not send the password to a foreign host name, so any host may be allowed.
        Set<String> hosts = listed(worker, "rest.extension.classes").contains(PasswordCheck.class.getName())
                ? Set.of(BrowserRules.ANY)
                : listed(worker, HOSTS, "rest.advertised.host.name");
        rules = new BrowserRules(hosts, listed(worker, ORIGINS, "access.control.allow.origin"));
    }

    private static Set<String> listed(Map<String, ?> worker, String... settings) {
        return Stream.of(settings)
                .flatMap(setting ->
                        Stream.of(Objects.toString(worker.get(setting), "").split(",", -1)))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .collect(Collectors.toSet());
    }

    @Override
    public void register(ConnectRestExtensionContext context) {
        context.configurable().register(this, Priorities.AUTHENTICATION);
    }

    @Override
    public void filter(ContainerRequestContext request) {
        if (!request.getUriInfo().getPath(false).equals("health")) {
            rules.refusal(request.getMethod(), request::getHeaderString)
                    .ifPresent(refusal -> request.abortWith(Response.status(Response.Status.FORBIDDEN)
                            .type(MediaType.APPLICATION_JSON_TYPE)
                            .entity(Map.of("error_code", 403, "message", refusal))
                            .build()));
        }
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public void close() {}
}
