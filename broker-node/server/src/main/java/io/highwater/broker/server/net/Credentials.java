package io.highwater.broker.server.net;

import io.highwater.broker.server.security.sasl.Mechanism;
import io.highwater.broker.server.security.tls.Tls;
import java.util.Optional;
import java.util.function.Function;

/// The credentials that this node uses to connect to another node's listener.
public record Credentials(Optional<Tls> tls, Optional<Login> login) {
    public static final Credentials NONE = new Credentials(Optional.empty(), Optional.empty());

    /// @param provers starts a SASL exchange with the given host; may block
    public record Login(String mechanism, Function<String, Mechanism.Prover> provers) {}
}
