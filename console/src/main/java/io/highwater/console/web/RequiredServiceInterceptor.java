package io.highwater.console.web;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.reading.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/// Enforces [RequiresService].
@Component
final class RequiredServiceInterceptor implements HandlerInterceptor, WebMvcConfigurer {
    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        var required = handler instanceof HandlerMethod method
                ? method.getBeanType().getAnnotation(RequiresService.class)
                : null;
        if (required != null && !ServiceCatalog.current().has(required.value())) {
            throw ProblemException.missing(
                    "This page needs %s, which %s does not list.".formatted(required.value(), ServiceCatalog.FILE));
        }
        return true;
    }
}
