package io.highwater.broker.core.group;

import io.highwater.broker.core.group.state.Topic;
import io.highwater.broker.core.group.state.Topics;
import io.highwater.broker.protocol.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Topics that a test creates and deletes.
final class FakeTopics implements Topics {
    private final Map<String, Topic> byName = new TreeMap<>();
    private long version;

    /// Creates a topic, or changes its partition count.
    void put(String name, int partitions) {
        version++;
        byName.put(name, new Topic(name, named(name).map(Topic::id).orElse(new Uuid(7, version)), partitions));
    }

    void delete(String name) {
        version++;
        byName.remove(name);
    }

    List<String> matching(String regex) {
        return byName.keySet().stream().filter(name -> name.matches(regex)).toList();
    }

    /// Returns a partition name such as `events-0`.
    String label(Uuid id, int partition) {
        return withId(id).map(Topic::name).orElse("deleted") + "-" + partition;
    }

    @Override
    public Optional<Topic> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    @Override
    public Optional<Topic> withId(Uuid id) {
        return byName.values().stream().filter(topic -> topic.id().equals(id)).findFirst();
    }

    @Override
    public long version() {
        return version;
    }
}
