package io.highwater.runner.platform;

import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// Which applications the runner starts, and in how many JVMs.
///
/// @param light whether they share one process, [#HOST]
/// @param without those that the user starts, such as in an IDE
public record Arrangement(boolean light, Set<String> without) {
    /// The name of the process that the applications share.
    public static final String HOST = "applications";

    /// Every application as a process of its own.
    public static final Arrangement USUAL = new Arrangement(false, Set.of());

    /// @throws PlatformException if `without` names anything but an application
    public Arrangement {
        without = Set.copyOf(without);
        for (String name : without) {
            if (!Applications.NAMES.contains(name)) {
                throw new PlatformException(
                        "--without takes %s but got '%s'".formatted(String.join(", ", Applications.NAMES), name));
            }
        }
    }

    /// The applications in [#HOST], in the order of their start; none unless [#light].
    public List<String> hosted() {
        // The console is first: the others wait for a database that only the console may be able to start.
        return Applications.NAMES.stream()
                .filter(name -> light && !without.contains(name))
                .sorted(Comparator.comparing(name -> !name.equals(Ports.CONSOLE)))
                .toList();
    }

    /// The process in which an application runs. Any other name stays as it is.
    public String processOf(String name) {
        return hosted().contains(name) ? HOST : name;
    }

    /// For a command that would wait in vain for a service. Asks each that is left out, for a few seconds at most.
    ///
    /// @param unneeded those that the command can do without
    /// @throws PlatformException if one is not healthy
    public void requireJoined(Ports ports, Set<String> unneeded) {
        for (String name : without) {
            String complaint = unneeded.contains(name)
                    ? ""
                    : Health.http(ports.of(name), Applications.HEALTH).complaint();
            if (!complaint.isEmpty()) {
                throw new PlatformException(
                        "%s was left out by --without, and %s; start it first".formatted(name, complaint));
            }
        }
    }

    /// For a command that ends [#HOST].
    public String hostNote() {
        return "'%s' is one process with %s; they end together".formatted(HOST, String.join(", ", hosted()));
    }
}
