package io.highwater.runner.topology;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/// What the user has said about ports. The directory remembers this and not the result, so that a port that is changed
/// in `services.yml` or `.env` still takes effect.
///
/// @param offset added to every usual port
/// @param named the ports of single processes
public record PortOptions(int offset, Map<String, Integer> named) {
    public static final PortOptions NONE = new PortOptions(0, Map.of());

    /// Returns a copy with more named ports, and without those of services that have left the catalog.
    public PortOptions with(Map<String, Integer> more) {
        var all = new HashMap<>(named);
        all.keySet().removeIf(name -> !Ports.isKnown(name));
        all.putAll(more);
        return new PortOptions(offset, all);
    }

    public Ports ports(int brokers) {
        return Ports.of(offset, named, brokers);
    }

    @Override
    public String toString() {
        return named.entrySet().stream()
                .map(port -> " --port " + port)
                .sorted()
                .collect(Collectors.joining("", "--port-offset " + offset, ""));
    }
}
