package io.highwater.runner.topology;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.PlatformException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Specifies which applications the runner starts, and in how many JVMs.
///
/// @param light whether the applications share one process, [#HOST]
/// @param without the applications that the user starts, such as in an IDE
/// @param scale the instance count by service; one by default. `light` and `without` apply only to the first instance;
///     the others are always separate processes
/// @param apart the applications that have left [#HOST] for a process of their own
public record ProcessLayout(boolean light, Set<String> without, Map<String, Integer> scale, Set<String> apart) {
    /// The name of the process that the applications share.
    public static final String HOST = "applications";

    /// The default layout: one process per application.
    public static final ProcessLayout USUAL = new ProcessLayout(false, Set.of());

    /// @throws PlatformException if `without` names anything but an application, or `scale` is invalid
    public ProcessLayout {
        without = Set.copyOf(without);
        apart = Set.copyOf(apart);
        for (String name : without) {
            if (!applications().contains(name)) {
                throw new PlatformException(
                        "--without takes %s but got '%s'".formatted(String.join(", ", applications()), name));
            }
        }
        scale = Map.copyOf(scale);
        for (var count : scale.entrySet()) {
            String name = count.getKey();
            if (!Instance.scalableServices().contains(name)) {
                throw new PlatformException(
                        Ports.isBroker(name)
                                ? "brokers are not scaled; './highwater broker add' adds one"
                                : "'%s' cannot be scaled; take one of %s"
                                        .formatted(name, String.join(", ", Instance.scalableServices())));
            }
            if (count.getValue() == 0 && without.contains(name)) {
                throw new PlatformException(
                        "%s was left out by --without; scale it to 1, and stop that instance yourself".formatted(name));
            }
            if (count.getValue() == 0 && light && !apart.contains(name)) {
                throw new PlatformException(
                        "%1$s shares a JVM and cannot stop alone; use './highwater up --light --without %1$s'"
                                .formatted(name));
            }
        }
    }

    public ProcessLayout(boolean light, Set<String> without, Map<String, Integer> scale) {
        this(light, without, scale, Set.of());
    }

    /// Creates a layout with one instance per service.
    public ProcessLayout(boolean light, Set<String> without) {
        this(light, without, Map.of());
    }

    /// Returns the names of all applications, in startup order.
    public static List<String> applications() {
        return ServiceCatalog.current().applications().stream()
                .map(ServiceDefinition::name)
                .toList();
    }

    /// Returns whether the user starts the application, because it is in [#without] or is external.
    public boolean isLeftOut(String application) {
        return without.contains(application)
                || ServiceCatalog.current().get(application).external();
    }

    /// Returns a copy with the given instance count for one service.
    public ProcessLayout scaled(String service, int count) {
        var counts = new HashMap<>(scale);
        counts.put(service, count);
        return new ProcessLayout(light, without, counts, apart);
    }

    /// Returns a copy in which the application has its own process.
    public ProcessLayout withApart(String application) {
        var all = new HashSet<>(apart);
        all.add(application);
        return new ProcessLayout(light, without, scale, all);
    }

    /// Returns all instances of a service, including one that is hosted or started by the user.
    public List<Instance> instancesOf(String service) {
        return Instance.upTo(scale.getOrDefault(service, 1), service);
    }

    /// Returns all instances except the first of each service.
    public List<Instance> furtherInstances() {
        return Instance.scalableServices().stream()
                .flatMap(service -> instancesOf(service).stream().skip(1))
                .toList();
    }

    /// Returns the applications that the runner does not start, because they are left out or scaled to zero.
    public Set<String> absent() {
        return applications().stream()
                .filter(name -> isLeftOut(name) || instancesOf(name).isEmpty())
                .collect(Collectors.toSet());
    }

    /// Returns the applications in [#HOST] in startup order; empty unless [#light].
    public List<String> hosted() {
        // The console starts first: the others wait for a database that only the console may be able to start.
        return applications().stream()
                .filter(name -> light && !isLeftOut(name) && !apart.contains(name))
                .sorted(Comparator.comparing(name -> !name.equals(Ports.CONSOLE)))
                .toList();
    }

    /// Returns [#HOST] for a hosted application, and any other name unchanged.
    public String processOf(String name) {
        return hosted().contains(name) ? HOST : name;
    }

    /// Returns the note, printed by commands that kill [#HOST], that its applications exit together.
    public String hostNote() {
        return "'%s' is one process with %s; they end together".formatted(HOST, String.join(", ", hosted()));
    }
}
