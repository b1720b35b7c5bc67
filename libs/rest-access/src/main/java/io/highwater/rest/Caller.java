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

    /// Of the columns in which audits keep a name.
    private static final int MAX_NAME_CHARS = 128;

    /// To be called on the thread of the request, by a route that needs a token.
    ///
    /// @throws ResponseStatusException with 401 when this thread has no login, in a service with tokens
    public static Caller current() {
        return new Caller(login().filter(login -> !isOperator(login)).map(Caller::subject));
    }

    /// Who acts, for an audit: the subject of the token, cut to 128 characters. It throws as [#current] does.
    ///
    /// @param claimed the name that the request gives, which counts only in a service without tokens
    public static String name(String claimed) {
        return login().map(Caller::subject)
                .map(name -> name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)))
                .orElse(claimed);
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

    private static Optional<Authentication> login() {
        Authentication login = SecurityContextHolder.getContext().getAuthentication();
        if (login == null && !Tokenless.isThisService()) {
            throw new ResponseStatusException(HttpStatus.UNAUTHORIZED, "The caller is not known");
        }
        return Optional.ofNullable(login);
    }

    private static boolean isOperator(Authentication login) {
        return login.getAuthorities().stream().anyMatch(authority -> OPERATOR.equals(authority.getAuthority()));
    }

    private static String subject(Authentication login) {
        String subject = login.getName();
        if (login instanceof AnonymousAuthenticationToken || subject == null || subject.isBlank()) {
            throw new ResponseStatusException(HttpStatus.FORBIDDEN, "The token names no user");
        }
        return subject;
    }
}
