package io.highwater.console.audit;

import io.highwater.console.access.Operator;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.json.JsonMapper;

/// Resolves [Submission] parameters. All forms of a page share its `formId`, so the id also covers what was sent.
@Component
final class SubmissionArgumentResolver implements HandlerMethodArgumentResolver, WebMvcConfigurer {
    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(this);
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getParameterType() == Submission.class;
    }

    @Override
    public Submission resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer model,
            NativeWebRequest web,
            @Nullable WebDataBinderFactory binders) {
        var request = Objects.requireNonNull(web.getNativeRequest(HttpServletRequest.class));
        var operator = Operator.of(request.getUserPrincipal());
        if (!StringUtils.hasText(request.getParameter("formId"))) {
            return new Submission(operator, UUID.randomUUID());
        }
        var sent = List.of(operator.name(), request.getRequestURI(), new TreeMap<>(request.getParameterMap()));
        return new Submission(
                operator, UUID.nameUUIDFromBytes(JsonMapper.shared().writeValueAsBytes(sent)));
    }
}
