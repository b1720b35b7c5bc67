package io.highwater.runner.topology;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.PlatformException;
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
public record ProcessLayout(boolean light, Set<String> without, Map<String, Integer> scale) {
    /// The name of the process that the applications share.
    public static final String HOST = "applications";

    /// Every application as a process of its own.
    public static final ProcessLayout USUAL = new ProcessLayout(false, Set.of());

    /// @throws PlatformException if `without` names anything but an application, or `scale` is impossible
    public ProcessLayout {
        without = Set.copyOf(without);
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
            if (count.getValue() == 0 && light) {
                throw new PlatformException(
                        "%1$s shares a JVM and cannot stop alone; use './highwater up --light --without %1$s'"
                                .formatted(name));
            }
        }
    }

    /// With one instance of each.
    public ProcessLayout(boolean light, Set<String> without) {
        this(light, without, Map.of());
    }

    /// The names of all, in the order of their start.
    public static List<String> applications() {
        return ServiceCatalog.current().applications().stream()
                .map(ServiceDefinition::name)
                .toList();
    }

    /// Whether the user starts an application: it is in [#without], or external.
    public boolean isLeftOut(String application) {
        return without.contains(application)
                || ServiceCatalog.current().get(application).external();
    }

    /// The same with so many instances of one service.
    public ProcessLayout scaled(String service, int count) {
        var counts = new HashMap<>(scale);
        counts.put(service, count);
        return new ProcessLayout(light, without, counts);
    }

    /// Wherever they run.
    public List<Instance> instancesOf(String service) {
        return Instance.upTo(scale.getOrDefault(service, 1), service);
    }

    /// Those after the first of each service.
    public List<Instance> furtherInstances() {
        return Instance.scalableServices().stream()
                .flatMap(service -> instancesOf(service).stream().skip(1))
                .toList();
    }

    /// The applications that the runner does not start, because they are left out or scaled to zero.
    public Set<String> absent() {
        return applications().stream()
                .filter(name -> isLeftOut(name) || instancesOf(name).isEmpty())
                .collect(Collectors.toSet());
    }

    /// The applications in [#HOST], in the order of their start; none unless [#light].
    public List<String> hosted() {
        // The console is first: the others wait for a database that only the console may be able to start.
        return applications().stream()
                .filter(name -> light && !isLeftOut(name))
                .sorted(Comparator.comparing(name -> !name.equals(Ports.CONSOLE)))
                .toList();
    }

    /// The process in which an application runs. Any other name stays as it is.
    public String processOf(String name) {
        return hosted().contains(name) ? HOST : name;
    }

    /// For a command that ends [#HOST].
    public String hostNote() {
        return "'%s' is one process with %s; they end together".formatted(HOST, String.join(", ", hosted()));
    }
}
