package io.highwater.broker.server.net;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;

/// The reason why an address could not be bound. The JDK throws the same exception for most reasons, with a message
/// that depends on the operating system and locale.
public enum BindFault {
    UNKNOWN_HOST,
    FOREIGN_ADDRESS,
    PRIVILEGED_PORT,
    PORT_IN_USE,
    OTHER;

    private static final int FIRST_UNPRIVILEGED_PORT = 1024;

    /// Classifies a bind failure. Binding the host to an ephemeral port distinguishes a bad host from a bad port.
    public static BindFault of(InetSocketAddress address, Throwable failure) {
        if (address.isUnresolved()) {
            return UNKNOWN_HOST;
        }
        try (var probe = new Socket()) {
            probe.bind(new InetSocketAddress(address.getAddress(), 0));
        } catch (BindException _) {
            return FOREIGN_ADDRESS;
        } catch (IOException _) {
            return OTHER;
        }
        if (address.getPort() == 0 || !(failure instanceof IOException)) {
            return OTHER;
        }
        return address.getPort() < FIRST_UNPRIVILEGED_PORT ? PRIVILEGED_PORT : PORT_IN_USE;
    }

    /// Returns the reason as a sentence fragment. An inferred reason is followed by the system's error message.
    public String reason(InetSocketAddress address, Throwable failure) {
        String words = failure.getMessage() == null ? failure.toString() : failure.getMessage();
        return switch (this) {
            case UNKNOWN_HOST -> "the host name %s is unknown".formatted(address.getHostString());
            case FOREIGN_ADDRESS -> address.getHostString() + " is no address of this machine";
            case PRIVILEGED_PORT ->
                "this user may not use port %s, or it is in use (%s)".formatted(address.getPort(), words);
            case PORT_IN_USE -> "the port is in use (%s)".formatted(words);
            case OTHER -> words;
        };
    }
}
