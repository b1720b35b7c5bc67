package io.highwater.rest;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Keeps other sites away from a port without logins. Any page that a user visits can send a form to localhost, or
/// point its own name there and read the answers (DNS rebinding).
///
/// Needs only the JDK, so that Kafka Connect can use it. Thread-safe.
///
/// @param hosts   the names of the server besides `localhost` and IP addresses, without a port; `*` is any name
/// @param origins sites whose pages may send changes, as `https://shop.example`
public record BrowserRules(Set<String> hosts, Set<String> origins) {
    public static final String ANY = "*";

    /// No site can point these elsewhere: browsers do not look them up.
    private static final Pattern FIXED = Pattern.compile("(.+\\.)?localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[[^]]+]");

    private static final Pattern PORT = Pattern.compile(":\\d*$");
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    public BrowserRules {
        hosts = hosts.stream().map(BrowserRules::name).collect(Collectors.toUnmodifiableSet());
        origins = origins.stream().map(BrowserRules::site).collect(Collectors.toUnmodifiableSet());
    }

    /// Why a request is refused, in a sentence that names the setting; empty when it may pass.
    ///
    /// @param headers gives a header by its name, or `null`
    public Optional<String> refusal(String method, Function<String, @Nullable String> headers) {
        String host = headers.apply("Host");
        if (host != null && !isOwn(name(host))) {
            return Optional.of("This server does not answer to this name. Use localhost, or add the name to"
                    + " highwater.rest.hosts (HIGHWATER_REST_HOSTS)");
        }
        if (!SAFE_METHODS.contains(method) && isFromElsewhere(headers)) {
            return Optional.of("This server takes no changes from the pages of another site. To trust the site, add"
                    + " it to highwater.rest.origins (HIGHWATER_REST_ORIGINS)");
        }
        return Optional.empty();
    }

    private boolean isOwn(String name) {
        return hosts.contains(ANY)
                || hosts.contains(name)
                || FIXED.matcher(name).matches();
    }

    /// Browsers send at least one of these headers with a change, and pages cannot alter them.
    private boolean isFromElsewhere(Function<String, @Nullable String> headers) {
        String origin = headers.apply("Origin");
        if (origin != null && (origins.contains(ANY) || origins.contains(site(origin)))) {
            return false;
        }
        String site = headers.apply("Sec-Fetch-Site");
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        return origin != null && !origin.endsWith("://" + headers.apply("Host"));
    }

    private static String name(String host) {
        return PORT.matcher(host.strip()).replaceFirst("").toLowerCase(Locale.ROOT);
    }

    /// An address that is copied from a browser ends with a slash; an `Origin` never does.
    private static String site(String origin) {
        return origin.strip().replaceFirst("/$", "").toLowerCase(Locale.ROOT);
    }
}
