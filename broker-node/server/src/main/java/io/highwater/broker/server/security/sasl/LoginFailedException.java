package io.highwater.broker.server.security.sasl;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Thrown when SASL authentication fails. The message is for the log, and never contains a secret.
public final class LoginFailedException extends Exception {
    private final @Nullable String forClient;

    /// Creates an exception whose reason is hidden from the client, which sees only "invalid credentials".
    public LoginFailedException(String reason) {
        this(reason, null);
    }

    public LoginFailedException(String reason, @Nullable String forClient) {
        super("%.500s".formatted(reason));
        this.forClient = forClient;
    }

    static LoginFailedException foreignAuthorizationId() {
        return new LoginFailedException(
                "the client wants to act as another user",
                "Authentication failed: Client requested an authorization id that is different from username");
    }

    public Optional<String> forClient() {
        return Optional.ofNullable(forClient);
    }
}
