package io.highwater.console.access;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.server.resource.web.authentication.BearerTokenAuthenticationFilter;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.access.AccessDeniedHandler;
import org.springframework.web.servlet.ViewResolver;

/// Renders the sign-in form for a request that Spring Security rejects, and explains what is wrong with its token.
final class SignInForm
        implements AuthenticationEntryPoint, AccessDeniedHandler, ObjectPostProcessor<BearerTokenAuthenticationFilter> {
    private final ViewResolver views;

    SignInForm(ViewResolver views) {
        this.views = views;
    }

    /// Installs this failure handler. The default one responds to an issuer outage with a stack trace.
    @Override
    public <F extends BearerTokenAuthenticationFilter> F postProcess(F filter) {
        filter.setAuthenticationEntryPoint(this);
        filter.setAuthenticationFailureHandler(this::commence);
        return filter;
    }

    @Override
    public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException failure)
            throws ServletException {
        switch (failure) {
            case AuthenticationServiceException _ ->
                show(request, response, HttpStatus.SERVICE_UNAVAILABLE, "The identity provider does not answer.");
            case OAuth2AuthenticationException _ ->
                show(
                        request,
                        response,
                        HttpStatus.UNAUTHORIZED,
                        BrowserTokenResolver.SIGN_IN.matches(request)
                                        || BrowserTokenResolver.cookie(request).isEmpty()
                                ? "The token is malformed, has expired, or is not for this platform."
                                : "Your sign-in has ended: its token has expired, or the console was restarted.");
            default -> show(request, response, HttpStatus.UNAUTHORIZED, "");
        }
    }

    @Override
    public void handle(HttpServletRequest request, HttpServletResponse response, AccessDeniedException failure)
            throws ServletException {
        show(request, response, HttpStatus.FORBIDDEN, "This token lacks the scope 'operator'.");
    }

    private void show(HttpServletRequest request, HttpServletResponse response, HttpStatus status, String problem)
            throws ServletException {
        response.setStatus(status.value());
        var model = Map.of("problem", problem, "target", target(request), "operator", false);
        try {
            Objects.requireNonNull(views.resolveViewName("sign-in", Locale.ROOT))
                    .render(model, request, response);
        } catch (Exception e) { // View.render declares Exception
            throw new ServletException(e);
        }
    }

    /// Returns the page to redirect to after sign-in.
    private static String target(HttpServletRequest request) {
        if (BrowserTokenResolver.SIGN_IN.matches(request)) {
            return Objects.toString(request.getParameter("target"), "/");
        }
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        return request.getMethod().equals("GET") ? request.getRequestURI() + query : "/";
    }
}
