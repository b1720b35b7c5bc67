package io.highwater.broker.server.net;

import io.highwater.broker.server.security.sasl.Mechanisms;
import io.highwater.broker.server.security.tls.Tls;
import java.util.Optional;

/// The TLS and SASL requirements of a listener.
public record ListenerSecurity(Optional<Tls> tls, Optional<Mechanisms> sasl) {}
