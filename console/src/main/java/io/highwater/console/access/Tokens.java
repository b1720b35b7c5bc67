package io.highwater.console.access;

import io.highwater.console.reading.ProblemException;
import java.util.Objects;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.server.resource.authentication.JwtGrantedAuthoritiesConverter;
import org.springframework.stereotype.Component;

/// Checks tokens with the settings and the rule of the services.
@Component
final class Tokens {
    private final Optional<JwtDecoder> decoder;

    Tokens(Optional<JwtDecoder> decoder) {
        this.decoder = decoder;
    }

    boolean areNeeded() {
        return decoder.isPresent();
    }

    /// @throws ProblemException with 401 for a bad token, 403 for that of a customer
    Operator operator(String token) {
        if (!areNeeded()) {
            return Operator.ANYBODY;
        }
        Jwt jwt = decode(token);
        if (new JwtGrantedAuthoritiesConverter()
                .convert(jwt).stream().noneMatch(right -> "SCOPE_operator".equals(right.getAuthority()))) {
            throw new ProblemException(HttpStatus.FORBIDDEN, "This token lacks the scope 'operator'.");
        }
        return new Operator(Objects.requireNonNullElse(jwt.getSubject(), Operator.ANYBODY.name()), token);
    }

    private Jwt decode(String token) {
        try {
            return decoder.orElseThrow().decode(token);
        } catch (BadJwtException _) {
            throw new ProblemException(
                    HttpStatus.UNAUTHORIZED, "The token is malformed, has expired, or is not for this platform.");
        } catch (JwtException | JwtDecoderInitializationException _) {
            throw ProblemException.unavailable("The identity provider does not answer.");
        }
    }
}
