package io.highwater.rest;

import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.server.ResponseStatusException;

/// The sender of the current request.
///
/// @param customer the subject of its token; empty for an operator, and in a service without tokens
public record Caller(Optional<String> customer) {
    static final String OPERATOR = "SCOPE_operator";

    /// To be called on the thread of the request, by a route that needs a token.
    public static Caller current() {
        Authentication login = SecurityContextHolder.getContext().getAuthentication();
        if (login == null
                || login.getAuthorities().stream().anyMatch(authority -> OPERATOR.equals(authority.getAuthority()))) {
            return new Caller(Optional.empty());
        }
        String subject = login.getName();
        if (login instanceof AnonymousAuthenticationToken || subject == null || subject.isBlank()) {
            throw new ResponseStatusException(HttpStatus.FORBIDDEN, "The token names no user");
        }
        return new Caller(Optional.of(subject));
    }

    /// Whether the caller may see and change what belongs to a user.
    public boolean actsFor(String userId) {
        return customer.map(userId::equals).orElse(true);
    }

    /// The same id.
    ///
    /// @throws ResponseStatusException with 403 when it is that of another customer
    public String own(String userId) {
        if (!actsFor(userId)) {
            throw new ResponseStatusException(HttpStatus.FORBIDDEN, "The token is that of another user");
        }
        return userId;
    }

    /// The user that a list is limited to: the one that was asked for, and for a customer always that customer.
    public Optional<String> limit(Optional<String> asked) {
        return asked.map(this::own).or(() -> customer);
    }
}
