package io.highwater.broker.server.config;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The security protocol of each listener, from `listener.security.protocol.map`.
final class ProtocolMap {
    private final Map<String, SecurityProtocol> byListener = new HashMap<>();

    /// Parses the entries. By default, a listener named after a protocol uses it, and a controller's uses
    /// `PLAINTEXT`.
    ///
    /// @param problems receives a message for each invalid entry
    ProtocolMap(List<String> entries, List<String> controllers, List<String> problems) {
        controllers.forEach(name -> byListener.put(name, SecurityProtocol.PLAINTEXT));
        for (SecurityProtocol protocol : SecurityProtocol.values()) {
            byListener.put(protocol.name(), protocol);
        }
        for (String entry : entries) {
            String[] parts = entry.toUpperCase(Locale.ROOT).split(":", -1);
            Arrays.stream(SecurityProtocol.values())
                    .filter(protocol -> parts.length == 2 && protocol.name().equals(parts[1].strip()))
                    .findFirst()
                    .ifPresentOrElse(
                            protocol -> byListener.put(parts[0].strip(), protocol),
                            () -> problems.add(
                                    "listener.security.protocol.map = %s: the value must be NAME:PROTOCOL with one of %s"
                                            .formatted(entry, List.of(SecurityProtocol.values()))));
        }
    }

    boolean has(String listener) {
        return byListener.containsKey(listener);
    }

    SecurityProtocol of(String listener) {
        return byListener.getOrDefault(listener, SecurityProtocol.PLAINTEXT);
    }
}
