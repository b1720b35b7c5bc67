package io.highwater.console.flow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;

/// A link that stops the flow by its own fault.
///
/// @param names of the processes, databases, sources, topics, brokers or channels at fault
/// @param title what is wrong, in a few words
/// @param cause what was observed, in whole sentences
public record RootCause(Link link, List<String> names, String title, String cause) {
    RootCause(Link link, String name, String title, String cause) {
        this(link, List.of(name), title, cause);
    }

    /// The link as programs read it: `service`, `database` and so on.
    public String kind() {
        return link.name().toLowerCase(Locale.ROOT);
    }

    /// The names between spaces. A cluster that tells nothing has none, and is called `cluster`.
    public String name() {
        return names.isEmpty() ? "cluster" : String.join(" ", names);
    }

    /// The page that has the details, or the actions.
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
