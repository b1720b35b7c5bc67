package io.highwater.rest;

import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.server.ResponseStatusException;

/// The sender of the current request.
///
/// @param customer the token's subject; empty for an operator, and in a service without tokens
public record Caller(Optional<String> customer) {
    static final String OPERATOR = "SCOPE_operator";

    /// Width of the audit columns that store a caller's name.
    private static final int MAX_NAME_CHARS = 128;

    /// Returns the current caller. Call it on the request thread, from a route that requires a token.
    ///
    /// @throws ResponseStatusException with 401 if the service uses tokens and this thread is not authenticated
    public static Caller current() {
        return new Caller(login().filter(login -> !isOperator(login)).map(Caller::subject));
    }

    /// Returns the caller's name for an audit: the token's subject, cut to 128 characters. Throws like [#current].
    ///
    /// @param claimed the name stated in the request, which is used only in a service without tokens
    public static String name(String claimed) {
        return login().map(Caller::subject)
                .map(name -> name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)))
                .orElse(claimed);
    }

    /// Returns whether the caller may read and change this user's data.
    public boolean actsFor(String userId) {
        return customer.map(userId::equals).orElse(true);
    }

    /// Returns `userId` if the caller may act for that user.
    ///
    /// @throws ResponseStatusException with 403 if the id belongs to another customer
    public String own(String userId) {
        if (!actsFor(userId)) {
            throw new ResponseStatusException(HttpStatus.FORBIDDEN, "The token is that of another user");
        }
        return userId;
    }

    /// Returns the user by which to filter a list: the requested user, or for a customer always that customer.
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
