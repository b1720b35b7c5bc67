package io.highwater.console.access;

import java.security.Principal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;

/// The person at the browser. A controller gets it as a parameter.
///
/// @param token passed on to the services; empty on a platform without tokens
public record Operator(String name, String token) {
    private static final Operator ANYBODY = new Operator("operator", "");

    /// @param login of a request; null on a platform without tokens, and before the sign-in
    public static Operator of(@Nullable Principal login) {
        return login instanceof JwtAuthenticationToken jwt
                ? new Operator(
                        Objects.requireNonNullElse(jwt.getToken().getSubject(), ANYBODY.name),
                        jwt.getToken().getTokenValue())
                : ANYBODY;
    }

    public boolean isSignedIn() {
        return !token.isEmpty();
    }

    @Override
    public String toString() {
        return name;
    }
}
