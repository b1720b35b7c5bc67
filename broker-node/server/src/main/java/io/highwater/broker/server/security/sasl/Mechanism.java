package io.highwater.broker.server.security.sasl;

import io.highwater.broker.server.security.Principal;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One SASL mechanism on one listener.
///
/// Thread-safety: any thread. An exchange belongs to one connection, and its steps may block.
public interface Mechanism {
    /// Creates the server side of a new login.
    Verifier verifier();

    /// Returns a factory for the client side of this node's logins, by the other node's host name.
    ///
    /// @throws InvalidConfigurationException if the node has no credential configured
    Function<String, Prover> provers();

    /// Starts a background reload of stale data. Called once a second; must not block.
    default void refresh() {}

    /// The server side of a SASL exchange.
    interface Verifier {
        Step evaluate(byte[] message) throws LoginFailedException;
    }

    /// The client side of a SASL exchange.
    interface Prover {
        /// Returns the next message, or null if the login is complete.
        ///
        /// @param challenge the server's last message; null for the first call
        byte @Nullable [] respond(byte @Nullable [] challenge) throws LoginFailedException;
    }

    /// @param principal the authenticated user; null until the exchange is complete
    /// @param expiresAtMs the credential's expiry in epoch milliseconds, or [#NEVER]
    @SuppressWarnings("ArrayRecordComponent")
    record Step(byte[] challenge, @Nullable Principal principal, long expiresAtMs) {
        public static final long NEVER = Long.MAX_VALUE;

        static Step asking(byte[] challenge) {
            return new Step(challenge, null, NEVER);
        }
    }
}
