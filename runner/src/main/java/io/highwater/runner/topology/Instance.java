package io.highwater.runner.topology;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import java.util.List;
import java.util.stream.IntStream;

/// One of the processes that run a service. The first has the service's name; the others are `NAME-2` and so on.
///
/// @param number from 1 to [#MOST]
public record Instance(String service, int number) {
    /// The maximum instance count, which keeps their ports below those of a platform with `--port-offset 1000`.
    public static final int MOST = 10;

    private static final int PORT_DISTANCE = 100;

    /// Returns the services that can have several instances, in startup order.
    public static List<String> scalableServices() {
        return ServiceCatalog.current().withoutExternal().applications().stream()
                .map(ServiceDefinition::name)
                .filter(name -> !name.equals(Ports.CONSOLE))
                .toList();
    }

    /// Parses a process name. A name that is no service instance, such as `broker-2`, is its own first instance.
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

    /// Returns whether the service has a PostgreSQL database.
    public boolean hasDatabase() {
        return ServiceCatalog.current()
                .find(service)
                .filter(ServiceDefinition::hasDatabase)
                .isPresent();
    }

    /// Derives the name of a per-instance resource such as a folder: `name` for the first instance, else `name-N`.
    public String numbered(String name) {
        return isFirst() ? name : name + "-" + number;
    }

    int usualPort(int ofTheFirst) {
        return ofTheFirst + (number - 1) * PORT_DISTANCE;
    }
}
