package io.highwater.console.access;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.security.oauth2.server.resource.web.BearerTokenResolver;
import org.springframework.security.oauth2.server.resource.web.DefaultBearerTokenResolver;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.web.util.WebUtils;

/// Resolves a request's bearer token from the sign-in form, from the `Authorization` header that gateways and scripts
/// send, or through the sign-in id in the cookie.
final class BrowserTokenResolver {
    static final String COOKIE = "highwater_token";
    static final RequestMatcher SIGN_IN = PathPatternRequestMatcher.pathPattern(HttpMethod.POST, "/sign-in");

    private static final BearerTokenResolver HEADER = new DefaultBearerTokenResolver();

    private BrowserTokenResolver() {}

    /// Returns the request's token, or null if it has none.
    static @Nullable String of(HttpServletRequest request, SignIns signIns) {
        String token = SIGN_IN.matches(request) ? pasted(request) : kept(request, signIns);
        return token.isEmpty() ? null : token;
    }

    /// Returns the form's token without whitespace, because a terminal wraps long tokens.
    private static String pasted(HttpServletRequest request) {
        return Objects.toString(request.getParameter("token"), "").replaceAll("\\s", "");
    }

    /// Returns the value of the sign-in cookie, or an empty string.
    static String cookie(HttpServletRequest request) {
        var cookie = WebUtils.getCookie(request, COOKIE);
        return cookie == null ? "" : cookie.getValue();
    }

    /// Returns the header's or the cookie's token. A cookie that is not a known sign-in id is validated as a token.
    private static String kept(HttpServletRequest request, SignIns signIns) {
        String cookie = cookie(request);
        return Objects.toString(HEADER.resolve(request), signIns.tokenOf(cookie).orElse(cookie));
    }
}
