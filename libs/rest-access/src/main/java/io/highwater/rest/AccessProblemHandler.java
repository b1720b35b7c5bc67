package io.highwater.rest;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.server.resource.web.authentication.BearerTokenAuthenticationFilter;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.access.AccessDeniedHandler;
import tools.jackson.databind.json.JsonMapper;

/// Rejects a request with a problem detail (RFC 9457) and a challenge (RFC 6750). No part of the token is echoed.
final class AccessProblemHandler
        implements AuthenticationEntryPoint, AccessDeniedHandler, ObjectPostProcessor<BearerTokenAuthenticationFilter> {
    private static final Logger LOG = LoggerFactory.getLogger(AccessProblemHandler.class);

    /// Routes the filter's failures here. By default, an outage of the issuer would produce a stack trace.
    @Override
    public <F extends BearerTokenAuthenticationFilter> F postProcess(F filter) {
        filter.setAuthenticationEntryPoint(this);
        filter.setAuthenticationFailureHandler(this::commence);
        return filter;
    }

    @Override
    public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException failure)
            throws IOException {
        switch (failure) {
            case AuthenticationServiceException _ -> {
                LOG.warn("tokens cannot be checked: {}", failure.getMessage());
                refuse(response, HttpStatus.SERVICE_UNAVAILABLE, "", "The identity provider is down; try again soon");
            }
            case OAuth2AuthenticationException _ ->
                refuse(
                        response,
                        HttpStatus.UNAUTHORIZED,
                        " error=\"invalid_token\"",
                        "The token is malformed, has expired, or is not for this platform");
            default ->
                refuse(response, HttpStatus.UNAUTHORIZED, "", "Send a token in the header 'Authorization: Bearer'");
        }
    }

    @Override
    public void handle(HttpServletRequest request, HttpServletResponse response, AccessDeniedException failure)
            throws IOException {
        refuse(
                response,
                HttpStatus.FORBIDDEN,
                " error=\"insufficient_scope\"",
                "This needs a token with the scope 'operator'");
    }

    private static void refuse(HttpServletResponse response, HttpStatus status, String error, String detail)
            throws IOException {
        response.setStatus(status.value());
        response.setHeader("WWW-Authenticate", "Bearer" + error);
        response.setContentType("application/problem+json");
        JsonMapper.shared()
                .writeValue(
                        response.getOutputStream(),
                        Map.of("title", status.getReasonPhrase(), "status", status.value(), "detail", detail));
    }
}
