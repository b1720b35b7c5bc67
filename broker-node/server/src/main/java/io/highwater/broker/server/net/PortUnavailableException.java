package io.highwater.broker.server.net;

import io.highwater.broker.server.config.Endpoint;
import java.net.InetSocketAddress;

/// Thrown when a listener cannot be bound.
public final class PortUnavailableException extends RuntimeException {
    PortUnavailableException(Endpoint endpoint, InetSocketAddress address, Throwable cause) {
        var fault = BindFault.of(address, cause);
        super("cannot listen on %s: %s; %s".formatted(endpoint, fault.reason(address, cause), remedy(fault)), cause);
    }

    private static String remedy(BindFault fault) {
        return switch (fault) {
            case UNKNOWN_HOST, OTHER -> "listeners takes a name or address of this machine, or none for all";
            case FOREIGN_ADDRESS -> "advertised.listeners says what clients connect to";
            case PRIVILEGED_PORT -> "choose one from 1024 on with listeners";
            case PORT_IN_USE -> "stop the process that has the port, or choose another one with listeners";
        };
    }
}
