package io.highwater.catalog;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// One entry of `services.yml`. An omitted string is empty, unless it has a default.
///
/// @param name the name of the service, its container, its Kafka user and its consumer group
/// @param port the HTTP port on this machine, from 1 to 65535
/// @param heap the heap size, in the format of `-Xmx`
/// @param database the name of the database, of the role that owns it, and of its source in the relay
/// @param redis whether the service receives the Redis password
/// @param reads the topics that the service consumes, the busiest first
/// @param writes the topics that the service writes through its outbox
/// @param furtherGroups the consumer groups of the service beside the usual ones, such as those of read models
/// @param prefix the prefix of topics, groups and transactional ids that the service generates, as Kafka Streams does
/// @param module the directory of the Maven module, and the name of its jar; defaults to `name`
/// @param settings the Spring properties with which the runner starts the service
/// @param external whether the user builds and starts the service
/// @param label the name in the short log; defaults to `name` without `-service`
/// @param page the URL path that the `status` command shows
public record ServiceDefinition(
        String name,
        int port,
        String heap,
        String database,
        boolean redis,
        List<String> reads,
        List<String> writes,
        List<String> furtherGroups,
        String prefix,
        String module,
        Map<String, String> settings,
        boolean external,
        String label,
        String page) {
    public ServiceDefinition {
        reads = List.copyOf(reads);
        writes = List.copyOf(writes);
        furtherGroups = List.copyOf(furtherGroups);
        settings = Map.copyOf(settings);
    }

    public static String defaultLabel(String name) {
        return name.replaceFirst("-service$", "");
    }

    public boolean hasDatabase() {
        return !database.isEmpty();
    }

    /// Returns the consumer groups of the service's listeners, of its sagas by their default, and the further ones.
    public List<String> groups() {
        return Stream.concat(Stream.of(name, name + "-sagas"), furtherGroups.stream())
                .toList();
    }

    /// Returns whether the consumer group belongs to this service.
    public boolean usesGroup(String group) {
        return groups().contains(group) || (!prefix.isEmpty() && group.startsWith(prefix));
    }
}
