package io.highwater.runner.platform;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Which applications the runner starts, and in how many JVMs.
///
/// @param light whether they share one process, [#HOST]
/// @param without those that the user starts, such as in an IDE
/// @param scale how many instances a service has, unless one. `light` and `without` are about the first; the others are
///     always processes of their own
public record Arrangement(boolean light, Set<String> without, Map<String, Integer> scale) {
    /// The name of the process that the applications share.
    public static final String HOST = "applications";

    /// Every application as a process of its own.
    public static final Arrangement USUAL = new Arrangement(false, Set.of());

    /// @throws PlatformException if `without` names anything but an application, or `scale` is impossible
    public Arrangement {
        without = Set.copyOf(without);
        for (String name : without) {
            if (!Applications.NAMES.contains(name)) {
                throw new PlatformException(
                        "--without takes %s but got '%s'".formatted(String.join(", ", Applications.NAMES), name));
            }
        }
        scale = Map.copyOf(scale);
        for (var count : scale.entrySet()) {
            String name = count.getKey();
            if (!Instance.SERVICES.contains(name)) {
                throw new PlatformException(
                        name.startsWith(Ports.BROKER)
                                ? "brokers are not scaled; './highwater broker add' adds one"
                                : "'%s' cannot be scaled; take one of %s"
                                        .formatted(name, String.join(", ", Instance.SERVICES)));
            }
            if (count.getValue() == 0 && without.contains(name)) {
                throw new PlatformException(
                        "%s was left out by --without; scale it to 1, and stop that instance yourself".formatted(name));
            }
            if (count.getValue() == 0 && light) {
                throw new PlatformException(
                        "%1$s shares a JVM and cannot stop alone; use './highwater up --light --without %1$s'"
                                .formatted(name));
            }
        }
    }

    /// With one instance of each.
    public Arrangement(boolean light, Set<String> without) {
        this(light, without, Map.of());
    }

    /// The same with so many instances of one service.
    public Arrangement scaled(String service, int count) {
        var counts = new HashMap<>(scale);
        counts.put(service, count);
        return new Arrangement(light, without, counts);
    }

    /// Wherever they run.
    public List<Instance> instancesOf(String service) {
        return Instance.upTo(scale.getOrDefault(service, 1), service);
    }

    /// Those after the first of each service.
    List<Instance> furtherInstances() {
        return Instance.SERVICES.stream()
                .flatMap(service -> instancesOf(service).stream().skip(1))
                .toList();
    }

    /// The applications that the runner does not start, because they are left out or scaled to zero.
    Set<String> absent() {
        return Applications.NAMES.stream()
                .filter(name -> without.contains(name) || instancesOf(name).isEmpty())
                .collect(Collectors.toSet());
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
        for (String name : scale.keySet()) {
            if (instancesOf(name).isEmpty() && !unneeded.contains(name)) {
                throw new PlatformException(
                        "%1$s has no instance; './highwater scale %1$s 1' starts one".formatted(name));
            }
        }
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
