package io.highwater.broker.server.security.sasl;

import io.highwater.broker.server.security.Principal;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One SASL mechanism on one listener.
///
/// Thread-safety: any thread. An exchange belongs to one connection, and its steps may block.
public interface Mechanism {
    /// Begins to check a client.
    Verifier verifier();

    /// How this node logs in to others: a new conversation for the name of a host.
    ///
    /// @throws InvalidConfigurationException when the settings give the node no credential
    Function<String, Prover> provers();

    /// Called once a second, to read again in the background what has become old. Must not block.
    default void refresh() {}

    /// The server side of a SASL exchange.
    interface Verifier {
        Step evaluate(byte[] message) throws LoginFailedException;
    }

    /// The client side of a SASL exchange.
    interface Prover {
        /// The next message; null when the login is complete.
        ///
        /// @param challenge null at the beginning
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
