package io.highwater.rest;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;
import tools.jackson.databind.json.JsonMapper;

/// Responds with 403 to requests that the [BrowserRules] reject.
final class CrossSiteRequestFilter extends OncePerRequestFilter implements Ordered {
    private static final Logger LOG = LoggerFactory.getLogger(CrossSiteRequestFilter.class);

    /// Exempt paths. Health probes and Prometheus may use any host name, and would not show why they were rejected.
    private static final Pattern MONITORING = Pattern.compile("/actuator/(prometheus|health(/[a-zA-Z]+)?)");

    private static final int MAX_WARNINGS = 20;

    private final BrowserRules rules;
    private final Set<String> warnedOf = ConcurrentHashMap.newKeySet();

    CrossSiteRequestFilter(BrowserRules rules) {
        this.rules = rules;
    }

    /// Runs after the metrics and tracing filters, and before the filters that read the request body.
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 10;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return MONITORING.matcher(request.getRequestURI()).matches();
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<String> refusal = rules.refusal(request.getMethod(), request::getHeader);
        if (refusal.isEmpty()) {
            chain.doFilter(request, response);
            return;
        }
        warn(request, refusal.get());
        var status = HttpStatus.FORBIDDEN;
        response.setStatus(status.value());
        response.setContentType("application/problem+json");
        JsonMapper.shared()
                .writeValue(
                        response.getOutputStream(),
                        Map.of("title", status.getReasonPhrase(), "status", status.value(), "detail", refusal.get()));
    }

    /// Logs the rejection, as clients may discard the response. Logs once per sender, to prevent flooding.
    private void warn(HttpServletRequest request, String refusal) {
        String sender = "Host %s, Origin %s"
                .formatted(request.getHeader(HttpHeaders.HOST), request.getHeader(HttpHeaders.ORIGIN));
        if (warnedOf.size() < MAX_WARNINGS && warnedOf.add(sender)) {
            LOG.warn("refused a request with {}. {}", sender, refusal);
        }
    }
}
