package io.highwater.outbox.web.internal.idempotency;

import io.highwater.outbox.web.IdempotencyKey;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Violation;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;

/// Resolves the [IdempotencyKey] parameters of controller methods.
public record IdempotencyKeyResolver(IdempotencyKeyStore store) implements HandlerMethodArgumentResolver {
    /// The draft asks for a quoted string, and most clients send a bare one. Either is stored as it was sent.
    public static final String FORM = "^([\\x21-\\x7e]{1,200}|\"[\\x20-\\x7e]{1,198}\")$";

    private static final Pattern KEY = Pattern.compile(FORM);

    public static boolean isKey(MethodParameter parameter) {
        return parameter.getParameterType() == IdempotencyKey.class;
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return isKey(parameter);
    }

    @Override
    public IdempotencyKey resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer model,
            NativeWebRequest web,
            @Nullable WebDataBinderFactory binders) {
        var request = Objects.requireNonNull(web.getNativeRequest(HttpServletRequest.class));
        var keys = Collections.list(request.getHeaders(IdempotencyKey.HEADER));
        var key = String.join(", ", keys);
        if (keys.size() > 1 || (keys.size() == 1 && !KEY.matcher(key).matches())) {
            throw new RefusedRequestException(
                    HttpStatus.BAD_REQUEST,
                    new Violation(IdempotencyKey.HEADER, "must be 1 to 200 visible ASCII characters", key));
        }
        var owner = Optional.ofNullable(request.getUserPrincipal())
                .map(Principal::getName)
                .orElse("");
        var query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        var path = request.getRequestURI().substring(request.getContextPath().length());
        return new RequestKey(store, key, owner, request.getMethod() + " " + path + query);
    }
}
