package io.highwater.console.kafka.group;

import io.highwater.console.kafka.Clients;
import io.highwater.console.kafka.Topics;
import io.highwater.console.kafka.record.Records;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Slice;
import io.highwater.kafka.internal.Scan.Range;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.springframework.stereotype.Component;

/// Measures the lag of groups. Lag in time is the age of the first record that a group has not committed.
@Component
public final class Groups {
    /// Each age costs a fetch, so only this many of a group's partitions, those with the largest lag, get one.
    private static final int MAX_AGES = 100;
    private static final Duration TIME_FOR_AGES = Duration.ofSeconds(3);
    private static final int MAX_CHECKED = 500;

    private final Clients clients;
    private final Topics topics;
    private final Records records;

    /// @param unchecked the number of groups whose lag is unknown
    public record Lagging(Slice<Group> groups, long unchecked) {}

    Groups(Clients clients, Topics topics, Records records) {
        this.clients = clients;
        this.topics = topics;
        this.records = records;
    }

    /// Returns one page of the matching groups, sorted by name.
    public Slice<Group> list(String nameContains, int page) {
        var slice = Slice.of(
                listings().stream()
                        .filter(group -> group.groupId().contains(nameContains))
                        .toList(),
                page);
        return slice.with(measure(slice.items()));
    }

    /// Returns the lagging groups, furthest behind first.
    public Lagging lagging(Duration tooLong) {
        var all = listings();
        var measured = measure(all.stream().limit(MAX_CHECKED).toList());
        var behind = measured.stream()
                .filter(group -> group.age().compareTo(tooLong) >= 0)
                .sorted(Comparator.comparing(Group::age).reversed())
                .toList();
        long well = measured.stream()
                .filter(group -> group.age().compareTo(tooLong) < 0 && !group.isPartial())
                .count();
        return new Lagging(Slice.of(behind, 1), all.size() - well - behind.size());
    }

    /// Measures the groups with known subscriptions. A partition without a committed offset counts from its log
    /// start offset, so a group that fails on its very first record also shows lag.
    ///
    /// @param subscriptions maps a group name to its topics; an empty list skips the group
    public List<Group> subscribedTo(Function<String, List<String>> subscriptions) {
        return measure(
                listings().stream()
                        .filter(group -> !subscriptions.apply(group.groupId()).isEmpty())
                        .limit(MAX_CHECKED)
                        .toList(),
                subscriptions);
    }

    /// Returns the groups that have committed offsets in the topic, each with only those offsets.
    public List<Group> readersOf(String topic) {
        return measure(listings().stream().limit(MAX_CHECKED).toList()).stream()
                .map(group -> group.in(topic))
                .filter(group -> !group.positions().isEmpty())
                .toList();
    }

    public Group get(String name) {
        return measure(List.of(listing(name))).getFirst();
    }

    public List<Member> members(String name) {
        return clients.admin(admin -> Member.of(admin, listing(name)));
    }

    public DeliveryRules deliveryRules(String name) {
        return clients.admin(admin -> DeliveryRules.of(admin, name));
    }

    private GroupListing listing(String name) {
        return listings().stream()
                .filter(group -> group.groupId().equals(name))
                .findAny()
                .orElseThrow(() -> ProblemException.missing("There is no group '%s'.".formatted(name)));
    }

    private List<GroupListing> listings() {
        return clients.admin(admin -> admin.listGroups().all().get()).stream()
                .sorted(Comparator.comparing(GroupListing::groupId))
                .toList();
    }

    private List<Group> measure(List<GroupListing> groups) {
        return measure(groups, _ -> List.of());
    }

    private List<Group> measure(List<GroupListing> groups, Function<String, List<String>> subscriptions) {
        List<Commits> all = clients.admin(admin -> {
            var asked = groups.stream().map(group -> Commits.of(admin, group)).toList();
            return asked.stream().map(CompletableFuture::join).toList();
        });
        var ids = all.stream()
                .flatMap(commits -> commits.offsets().keySet().stream())
                .collect(Collectors.toSet());
        var subscribed = groups.stream()
                .flatMap(group -> subscriptions.apply(group.groupId()).stream())
                .collect(Collectors.toSet());
        var names = Stream.concat(subscribed.stream(), ids.stream().map(TopicPartition::topic));
        var partitions = topics.partitionsOf(names.distinct().toList()).stream()
                .filter(partition -> ids.contains(partition.id())
                        || subscribed.contains(partition.id().topic()))
                .toList();
        var logs = topics.ranges(partitions, IsolationLevel.READ_UNCOMMITTED);
        var stableEnds = topics.ends(partitions);
        Instant deadline = Instant.now().plus(TIME_FOR_AGES);
        return all.stream()
                .map(commits -> {
                    var filled =
                            commits.orStarts(subscriptions.apply(commits.group().groupId()), logs);
                    int most = Instant.now().isBefore(deadline) ? MAX_AGES : 0;
                    return group(filled, logs, ages(filled, stableEnds, most), commits.topics());
                })
                .toList();
    }

    private static Group group(
            Commits commits,
            Map<TopicPartition, Range> logs,
            Map<TopicPartition, Duration> ages,
            Set<String> committedTopics) {
        var positions = new ArrayList<Group.Position>();
        commits.offsets().forEach((id, offset) -> {
            Range log = logs.get(id);
            long lag = log == null ? 0 : Math.max(0, log.end() - Math.max(offset, log.start()));
            positions.add(new Group.Position(
                    id, offset, log == null ? null : log.end(), commits.lags().getOrDefault(id, lag), ages.get(id)));
        });
        positions.sort(Comparator.comparing(
                Group.Position::id,
                Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition)));
        return new Group(commits.group(), positions, commits.problem(), committedTopics);
    }

    /// Returns the age of each partition's first unread record, or zero if only markers or an open transaction
    /// remain.
    private Map<TopicPartition, Duration> ages(Commits commits, Map<TopicPartition, Long> ends, int most) {
        var ages = new HashMap<TopicPartition, Duration>();
        var left = new HashMap<TopicPartition, Range>();
        commits.offsets().forEach((id, offset) -> {
            Long end = ends.get(id);
            // On Apache Kafka, a share group's start offset stays below the end even when it has caught up.
            if (end != null && offset < end && commits.lags().getOrDefault(id, 1L) > 0) {
                left.put(id, new Range(offset, end));
            } else if (end != null) {
                ages.put(id, Duration.ZERO);
            }
        });
        var largest = left.entrySet().stream()
                .sorted(Comparator.comparingLong(
                        rest -> rest.getValue().start() - rest.getValue().end()))
                .limit(most)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        largest.keySet().forEach(id -> ages.put(id, Duration.ZERO));
        var unread = records.scan(largest, record -> {
            ages.put(
                    new TopicPartition(record.topic(), record.partition()),
                    Duration.ofMillis(System.currentTimeMillis() - record.timestamp()));
            return false;
        });
        ages.keySet().removeAll(unread.keySet());
        return ages;
    }
}
