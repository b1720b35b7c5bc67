package io.highwater.rest;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Protects a port without authentication from other websites. Any page that a user visits can post a form to
/// localhost, or point its own host name there and read the responses (DNS rebinding).
///
/// Needs only the JDK, so that Kafka Connect can use it. Thread-safe.
///
/// @param hosts the allowed host names besides `localhost` and IP addresses, without a port; `*` allows any
/// @param origins the origins that may send state-changing requests, such as `https://app.example`
public record BrowserRules(Set<String> hosts, Set<String> origins) {
    public static final String ANY = "*";

    /// Hosts that are immune to DNS rebinding, because browsers do not look them up in the DNS.
    private static final Pattern FIXED = Pattern.compile("(.+\\.)?localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[[^]]+]");

    private static final Pattern PORT = Pattern.compile(":\\d*$");
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    public BrowserRules {
        hosts = hosts.stream().map(BrowserRules::name).collect(Collectors.toUnmodifiableSet());
        origins = origins.stream().map(BrowserRules::site).collect(Collectors.toUnmodifiableSet());
    }

    /// Returns why the request is rejected, as a sentence that names the setting; empty if the request is allowed.
    ///
    /// @param headers returns a header's value by name, or `null`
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

    /// Checks `Origin` and `Sec-Fetch-Site`. Browsers send at least one with a write, and pages cannot alter them.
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

    /// Normalizes an origin. A URL copied from a browser ends with a slash, but an `Origin` header never does.
    private static String site(String origin) {
        return origin.strip().replaceFirst("/$", "").toLowerCase(Locale.ROOT);
    }
}
