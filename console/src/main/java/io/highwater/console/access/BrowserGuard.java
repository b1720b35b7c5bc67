package io.highwater.console.access;

import io.highwater.console.settings.ConsoleSettings;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterProperties;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/// Keeps other sites out. Any page that the operator visits can send a form to localhost, or point its own name there.
///
/// It stands before Spring Security, which a platform without tokens leaves out.
@Component
@Order(SecurityFilterProperties.DEFAULT_FILTER_ORDER - 1)
final class BrowserGuard extends OncePerRequestFilter {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + "connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    private final boolean needsTokens;
    private final Set<String> hosts;

    BrowserGuard(Optional<JwtDecoder> tokens, ConsoleSettings settings) {
        this.needsTokens = tokens.isPresent();
        this.hosts = settings.hosts();
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        // Probes call a container by its address.
        return request.getRequestURI().equals("/actuator/health");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        response.setHeader("Content-Security-Policy", POLICY);
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Referrer-Policy", "same-origin");
        if (!isOwnHost(request.getServerName().toLowerCase(Locale.ROOT))) {
            refuse(
                    response,
                    "The console does not answer to this name. Use localhost, or set highwater.console.hosts.");
        } else if (!Set.of("GET", "HEAD").contains(request.getMethod()) && isFromElsewhere(request)) {
            refuse(response, "The console takes actions only from its own pages.");
        } else {
            chain.doFilter(request, response);
        }
    }

    /// With tokens any name will do, because a foreign name does not get the cookie.
    private boolean isOwnHost(String host) {
        return needsTokens || LOOPBACK.matcher(host).matches() || hosts.contains(host);
    }

    /// Browsers send at least one of these headers with a form, and pages cannot change them.
    private static boolean isFromElsewhere(HttpServletRequest request) {
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null) {
            return !site.equals("same-origin");
        }
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        return origin != null && !origin.endsWith("://" + request.getHeader(HttpHeaders.HOST));
    }

    private static void refuse(HttpServletResponse response, String reason) throws IOException {
        response.setStatus(HttpStatus.FORBIDDEN.value());
        response.setContentType("text/plain;charset=UTF-8");
        response.getWriter().println(reason);
    }
}
