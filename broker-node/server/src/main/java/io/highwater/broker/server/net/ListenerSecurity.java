package io.highwater.broker.server.net;

import io.highwater.broker.server.security.sasl.Mechanisms;
import io.highwater.broker.server.security.tls.Tls;
import java.util.Optional;

/// What a listener asks of the connections that it accepts.
public record ListenerSecurity(Optional<Tls> tls, Optional<Mechanisms> sasl) {}
