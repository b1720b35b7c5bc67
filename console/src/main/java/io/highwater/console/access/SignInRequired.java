package io.highwater.console.access;

import io.highwater.console.reading.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndViewDefiningException;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.util.WebUtils;

/// Gives each request its [Operator], or answers with the form to sign in.
@Component
final class SignInRequired implements HandlerInterceptor, WebMvcConfigurer {
    private static final String BEARER = "Bearer ";

    private final Tokens tokens;

    SignInRequired(Tokens tokens) {
        this.tokens = tokens;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this)
                .excludePathPatterns("/assets/**", "/actuator/health/**", "/sign-in", "/sign-out", "/error");
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws ModelAndViewDefiningException {
        String token = token(request);
        try {
            request.setAttribute(Operator.ATTRIBUTE, tokens.operator(token));
            return true;
        } catch (ProblemException e) {
            String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
            String target = request.getMethod().equals("GET") ? request.getRequestURI() + query : "/";
            throw new ModelAndViewDefiningException(SignInController.form(token, e, target));
        }
    }

    /// A gateway or a script sends the header, a browser the cookie.
    private static String token(HttpServletRequest request) {
        String header = request.getHeader(HttpHeaders.AUTHORIZATION);
        if (header != null && header.startsWith(BEARER)) {
            return header.substring(BEARER.length());
        }
        var cookie = WebUtils.getCookie(request, SignInController.COOKIE);
        return cookie == null ? "" : cookie.getValue();
    }
}
