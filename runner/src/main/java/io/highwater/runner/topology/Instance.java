package io.highwater.runner.topology;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import java.util.List;
import java.util.stream.IntStream;

/// One of the processes that run a service. The first has the name of the service, the next ones `NAME-2` and so on.
///
/// @param number from 1 to [#MOST]
public record Instance(String service, int number) {
    /// The ports of so many stay below those of a platform with `--port-offset 1000`.
    public static final int MOST = 10;

    private static final int PORT_DISTANCE = 100;

    /// Those that can have several instances, in the order of their start.
    public static List<String> scalableServices() {
        return ServiceCatalog.current().withoutExternal().applications().stream()
                .map(ServiceDefinition::name)
                .filter(name -> !name.equals(Ports.CONSOLE))
                .toList();
    }

    /// Any other process, such as `broker-2`, is the first instance of itself.
    public static Instance named(String process) {
        return scalableServices().stream()
                .filter(process::startsWith)
                .flatMap(service -> upTo(MOST, service).stream())
                .filter(instance -> instance.name().equals(process))
                .findAny()
                .orElse(new Instance(process, 1));
    }

    public static List<Instance> upTo(int count, String service) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new Instance(service, number))
                .toList();
    }

    public String name() {
        return numbered(service);
    }

    public boolean isFirst() {
        return number == 1;
    }

    /// Whether it keeps its state in PostgreSQL.
    public boolean hasDatabase() {
        return ServiceCatalog.current()
                .find(service)
                .filter(ServiceDefinition::hasDatabase)
                .isPresent();
    }

    /// The name of what each instance has for itself, such as a folder.
    public String numbered(String name) {
        return isFirst() ? name : name + "-" + number;
    }

    int usualPort(int ofTheFirst) {
        return ofTheFirst + (number - 1) * PORT_DISTANCE;
    }
}
