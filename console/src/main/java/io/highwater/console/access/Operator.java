package io.highwater.console.access;

import java.security.Principal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;

/// The console's current user, available to controllers as a method parameter.
///
/// @param token the bearer token that is forwarded to the services; empty on a platform without tokens
public record Operator(String name, String token) {
    private static final Operator ANYBODY = new Operator("operator", "");

    /// @param login the request's principal; null on a platform without tokens, and before sign-in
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
