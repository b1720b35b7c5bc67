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

/// Where a request has its token: in the form to sign in, then in a cookie. A gateway or a script sends the header.
final class BrowserToken {
    static final String COOKIE = "highwater_token";
    static final RequestMatcher SIGN_IN = PathPatternRequestMatcher.pathPattern(HttpMethod.POST, "/sign-in");

    private static final BearerTokenResolver HEADER = new DefaultBearerTokenResolver();

    private BrowserToken() {}

    /// Null when there is none.
    static @Nullable String of(HttpServletRequest request) {
        String token = SIGN_IN.matches(request) ? pasted(request) : kept(request);
        return token.isEmpty() ? null : token;
    }

    /// A terminal breaks a token into lines.
    private static String pasted(HttpServletRequest request) {
        return Objects.toString(request.getParameter("token"), "").replaceAll("\\s", "");
    }

    private static String kept(HttpServletRequest request) {
        var cookie = WebUtils.getCookie(request, COOKIE);
        return Objects.toString(HEADER.resolve(request), cookie == null ? "" : cookie.getValue());
    }
}
