package io.highwater.console.kafka;

import io.highwater.console.reading.ProblemException;
import io.highwater.kafka.internal.Scan.Range;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.springframework.stereotype.Component;

/// Queries topics and offsets. Partitions without a leader get no offsets, because the request would only block.
@Component
public final class Topics {
    private final Clients clients;

    Topics(Clients clients) {
        this.clients = clients;
    }

    /// Returns the sorted topic names, with those that begin with `_` last.
    public List<String> names() {
        Set<String> names = clients.admin(admin -> admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get());
        return names.stream()
                .sorted(Comparator.comparing((String name) -> name.startsWith("_"))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /// @throws ProblemException when there is no such topic
    public Topic get(String name) {
        return describe(List.of(name)).stream()
                .findAny()
                .orElseThrow(() -> ProblemException.missing("There is no topic '%s'.".formatted(name)));
    }

    /// Describes the topics in the given order, omitting those that do not exist.
    public List<Topic> describe(Collection<String> names) {
        return clients.admin(admin -> {
            var answers = admin.describeTopics(names).topicNameValues();
            var found = new ArrayList<Topic>();
            for (String name : names) {
                try {
                    found.add(Topic.of(Objects.requireNonNull(answers.get(name)).get()));
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                        throw e;
                    }
                }
            }
            return found;
        });
    }

    public List<Partition> partitionsOf(Collection<String> names) {
        return describe(names).stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    /// Returns the ranges from log start offset to high watermark, or to last stable offset with `READ_COMMITTED`.
    public Map<TopicPartition, Range> ranges(List<Partition> partitions, IsolationLevel isolation) {
        var starts = offsets(partitions, OffsetSpec.earliest(), isolation);
        var ranges = new HashMap<TopicPartition, Range>();
        offsets(partitions, OffsetSpec.latest(), isolation)
                .forEach((id, end) -> ranges.put(id, new Range(starts.getOrDefault(id, end), end)));
        return ranges;
    }

    /// Returns the disk size of the leader replicas by topic, in bytes.
    public Map<String, Long> bytes(List<Partition> partitions) {
        var leaders = partitions.stream()
                .filter(Partition::hasLeader)
                .collect(Collectors.toMap(Partition::id, Partition::leader));
        var bytes = new HashMap<String, Long>();
        clients.admin(admin -> admin.describeLogDirs(Set.copyOf(leaders.values()))
                        .allDescriptions()
                        .get())
                .forEach((broker, folders) -> folders.values().stream()
                        .flatMap(folder -> folder.replicaInfos().entrySet().stream())
                        .filter(log -> broker.equals(leaders.get(log.getKey()))
                                && !log.getValue().isFuture())
                        .forEach(log ->
                                bytes.merge(log.getKey().topic(), log.getValue().size(), Long::sum)));
        return bytes;
    }

    /// Returns the last stable offsets.
    public Map<TopicPartition, Long> ends(List<Partition> partitions) {
        return offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
    }

    /// Returns each partition's first offset at or after the time, or its end offset if there is none.
    public Map<TopicPartition, Long> offsetsAt(List<Partition> partitions, Instant time) {
        // Fetch the end offsets first, so that a record that arrives between the two requests is not skipped.
        var found = ends(partitions);
        found.putAll(offsets(
                partitions, OffsetSpec.forTimestamp(Math.max(0, time.toEpochMilli())), IsolationLevel.READ_COMMITTED));
        return found;
    }

    private Map<TopicPartition, Long> offsets(List<Partition> partitions, OffsetSpec spec, IsolationLevel isolation) {
        var wanted =
                partitions.stream().filter(Partition::hasLeader).collect(Collectors.toMap(Partition::id, _ -> spec));
        var found = new HashMap<TopicPartition, Long>();
        clients.admin(admin -> admin.listOffsets(wanted, new ListOffsetsOptions(isolation))
                        .all()
                        .get())
                .forEach((id, info) -> found.put(id, info.offset()));
        found.values().removeIf(offset -> offset < 0);
        return found;
    }
}
