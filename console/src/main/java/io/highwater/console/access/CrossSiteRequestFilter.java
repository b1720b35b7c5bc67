package io.highwater.console.access;

import io.highwater.console.settings.ConsoleSettings;
import io.highwater.rest.BrowserRules;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterProperties;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/// Rejects cross-site requests. The bean name disables the services' filter: a browser sends the console's cookie
/// automatically, so the [BrowserRules] must apply even when tokens are required.
///
/// Runs before Spring Security, which is absent on a platform without tokens.
@Component("browserGuard")
@Order(SecurityFilterProperties.DEFAULT_FILTER_ORDER - 1)
final class CrossSiteRequestFilter extends OncePerRequestFilter {
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + "connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    private final BrowserRules rules;

    /// Accepts any host name when tokens are required, because a browser does not send the cookie to another host.
    CrossSiteRequestFilter(Optional<JwtDecoder> tokens, ConsoleSettings settings) {
        rules = new BrowserRules(tokens.isPresent() ? Set.of(BrowserRules.ANY) : settings.hosts(), Set.of());
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        // Health probes call a container by its IP address.
        return request.getRequestURI().equals("/actuator/health");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        response.setHeader("Content-Security-Policy", POLICY);
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Referrer-Policy", "same-origin");
        // A GET is rejected only for its host name, so this checks the host alone.
        if (rules.refusal("GET", request::getHeader).isPresent()) {
            refuse(
                    response,
                    "The console does not answer to this name. Use localhost, or set highwater.console.hosts.");
        } else if (rules.refusal(request.getMethod(), request::getHeader).isPresent()) {
            refuse(response, "The console takes actions only from its own pages.");
        } else {
            chain.doFilter(request, response);
        }
    }

    private static void refuse(HttpServletResponse response, String reason) throws IOException {
        response.setStatus(HttpStatus.FORBIDDEN.value());
        response.setContentType("text/plain;charset=UTF-8");
        response.getWriter().println(reason);
    }
}
