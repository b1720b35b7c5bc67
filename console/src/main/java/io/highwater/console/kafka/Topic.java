package io.highwater.console.kafka;

import java.util.List;
import org.apache.kafka.clients.admin.TopicDescription;

/// A topic and all of its partitions.
public record Topic(String name, boolean isInternal, List<Partition> partitions) {
    static Topic of(TopicDescription topic) {
        return new Topic(
                topic.name(),
                topic.isInternal(),
                topic.partitions().stream()
                        .map(info -> Partition.of(topic.name(), info))
                        .toList());
    }

    public int replicationFactor() {
        return partitions.isEmpty() ? 0 : partitions.getFirst().brokers().size();
    }

    public long underReplicated() {
        return partitions.stream().filter(Partition::lacksReplicas).count();
    }
}
