package io.highwater.console.flow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;

/// A link that stalls the message flow although its dependencies work.
///
/// @param names the failing processes, databases, sources, topics, brokers or channels
/// @param title a summary of a few words
/// @param cause the observed symptom, in whole sentences
public record RootCause(Link link, List<String> names, String title, String cause) {
    RootCause(Link link, String name, String title, String cause) {
        this(link, List.of(name), title, cause);
    }

    /// Returns the link's machine-readable name, such as `service` or `database`.
    public String kind() {
        return link.name().toLowerCase(Locale.ROOT);
    }

    /// Returns the names separated by spaces, or `cluster` if there are none, as for an unreachable cluster.
    public String name() {
        return names.isEmpty() ? "cluster" : String.join(" ", names);
    }

    /// Returns the path of the page with the details or the remedial actions.
    public String page() {
        return switch (link) {
            case SERVICE, DATABASE, RELAY -> "/break";
            case SOURCE -> "/relay";
            case TOPIC -> "/cluster/topics?q=" + URLEncoder.encode(name(), UTF_8);
            case BROKERS -> "/cluster";
            case CONSUMER -> "/cluster/groups?q=" + name();
            case PROVIDER -> "/attention#parked";
        };
    }
}
