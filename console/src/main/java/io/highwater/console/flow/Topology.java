package io.highwater.console.flow;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The writers and readers of each topic according to `services.yml`, in the order of the map page.
public final class Topology {
    public static final String RELAY = ServiceCatalog.RELAY;

    private static final ServiceCatalog CATALOG = ServiceCatalog.current();

    public static final List<Outbox> OUTBOXES = CATALOG.databaseOwners().stream()
            .map(owner -> new Outbox(owner.name(), owner.database(), writtenThrough(owner.database())))
            .toList();

    public static final List<String> TOPICS = Stream.concat(
                    OUTBOXES.stream().map(Outbox::topics),
                    CATALOG.applications().stream().map(ServiceDefinition::reads))
            .flatMap(List::stream)
            .distinct()
            .toList();

    public static final List<Subscription> SUBSCRIPTIONS = TOPICS.stream()
            .flatMap(topic -> CATALOG.readersOf(topic).stream().map(reader -> new Subscription(reader, topic)))
            .toList();

    /// The services that neither have an outbox of their own nor read a topic.
    public static final List<String> UNCONNECTED = CATALOG.applications().stream()
            .filter(service ->
                    service.reads().isEmpty() && !CATALOG.databaseOwners().contains(service))
            .map(ServiceDefinition::name)
            .filter(name -> !List.of(RELAY, ServiceCatalog.CONSOLE).contains(name))
            .toList();

    /// @param name the name of the database and of its relay source
    public record Outbox(String service, String name, List<String> topics) {}

    /// A process and a topic that it reads.
    public record Subscription(String process, String topic) {
        boolean isReadBy(String group) {
            return CATALOG.get(process).usesGroup(group);
        }
    }

    private Topology() {}

    /// Returns the topics that a consumer group reads, or none for a group outside the platform.
    static List<String> topicsOf(String group) {
        return SUBSCRIPTIONS.stream()
                .filter(subscription -> subscription.isReadBy(group))
                .map(Subscription::topic)
                .toList();
    }

    /// Returns the process's outbox, or empty if it has no database.
    static Optional<Outbox> outboxOf(String process) {
        String database = CATALOG.find(process).map(ServiceDefinition::database).orElse("");
        return OUTBOXES.stream().filter(outbox -> outbox.name.equals(database)).findAny();
    }

    private static List<String> writtenThrough(String database) {
        return CATALOG.services().stream()
                .filter(service -> service.database().equals(database))
                .flatMap(service -> service.writes().stream())
                .distinct()
                .toList();
    }
}
