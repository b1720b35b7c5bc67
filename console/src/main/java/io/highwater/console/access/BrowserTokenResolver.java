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

/// Where a request has its token: in the form to sign in, then behind the id in a cookie.
/// A gateway or a script sends the header.
final class BrowserTokenResolver {
    static final String COOKIE = "highwater_token";
    static final RequestMatcher SIGN_IN = PathPatternRequestMatcher.pathPattern(HttpMethod.POST, "/sign-in");

    private static final BearerTokenResolver HEADER = new DefaultBearerTokenResolver();

    private BrowserTokenResolver() {}

    /// Null when there is none.
    static @Nullable String of(HttpServletRequest request, SignIns signIns) {
        String token = SIGN_IN.matches(request) ? pasted(request) : kept(request, signIns);
        return token.isEmpty() ? null : token;
    }

    /// A terminal breaks a token into lines.
    private static String pasted(HttpServletRequest request) {
        return Objects.toString(request.getParameter("token"), "").replaceAll("\\s", "");
    }

    /// "" when there is none.
    static String cookie(HttpServletRequest request) {
        var cookie = WebUtils.getCookie(request, COOKIE);
        return cookie == null ? "" : cookie.getValue();
    }

    /// A cookie that is no known id is checked as a token, like any other text that a client sends.
    private static String kept(HttpServletRequest request, SignIns signIns) {
        String cookie = cookie(request);
        return Objects.toString(HEADER.resolve(request), signIns.tokenOf(cookie).orElse(cookie));
    }
}
