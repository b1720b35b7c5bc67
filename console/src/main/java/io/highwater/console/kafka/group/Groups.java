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

    /// Measures the groups with known subscriptions, so that one also shows lag if it is down and has never committed.
    ///
    /// @param subscriptions maps a group name to its topics; an empty list skips the group
    public List<Group> subscribedTo(Function<String, List<String>> subscriptions) {
        var subscribed = listings().stream()
                .filter(group -> !subscriptions.apply(group.groupId()).isEmpty())
                .limit(MAX_CHECKED)
                .toList();
        return measure(commitsOf(subscribed), subscriptions);
    }

    /// Returns one page of the groups that read the topic, each with only its positions there.
    public Slice<Group> readersOf(String topic, int page) {
        var slice = Slice.of(
                commitsOf(listings()).stream()
                        .filter(commits -> commits.topics().contains(topic))
                        .toList(),
                page);
        return slice.with(measure(slice.items(), _ -> List.of()).stream()
                .map(group -> group.in(topic))
                .toList());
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
        return measure(commitsOf(groups), _ -> List.of());
    }

    private List<Commits> commitsOf(List<GroupListing> groups) {
        return clients.admin(admin -> {
            var asked = groups.stream().map(group -> Commits.of(admin, group)).toList();
            return asked.stream().map(CompletableFuture::join).toList();
        });
    }

    private List<Group> measure(List<Commits> all, Function<String, List<String>> subscriptions) {
        var partitions = topics.partitionsOf(all.stream()
                .flatMap(commits -> Stream.concat(
                        commits.topics().stream(),
                        subscriptions.apply(commits.group().groupId()).stream()))
                .distinct()
                .toList());
        var logs = topics.ranges(partitions, IsolationLevel.READ_UNCOMMITTED);
        var stableEnds = topics.ends(partitions);
        Instant deadline = Instant.now().plus(TIME_FOR_AGES);
        return all.stream()
                .map(commits -> {
                    var offsets = commits.positions(
                            subscriptions.apply(commits.group().groupId()), logs);
                    int most = Instant.now().isBefore(deadline) ? MAX_AGES : 0;
                    return group(commits, offsets, logs, ages(offsets, commits.lags(), stableEnds, most));
                })
                .toList();
    }

    private static Group group(
            Commits commits,
            Map<TopicPartition, Long> offsets,
            Map<TopicPartition, Range> logs,
            Map<TopicPartition, Duration> ages) {
        var positions = new ArrayList<Group.Position>();
        offsets.forEach((id, offset) -> {
            Range log = logs.get(id);
            long lag = log == null ? 0 : Math.max(0, log.end() - Math.max(offset, log.start()));
            positions.add(new Group.Position(
                    id,
                    offset,
                    commits.offsets().containsKey(id),
                    log == null ? null : log.end(),
                    commits.lags().getOrDefault(id, lag),
                    ages.get(id)));
        });
        positions.sort(Comparator.comparing(
                Group.Position::id,
                Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition)));
        return new Group(commits.group(), positions, commits.problem(), commits.committedTopics());
    }

    /// Returns the age of each partition's first unread record, or zero if only markers or an open transaction
    /// remain.
    private Map<TopicPartition, Duration> ages(
            Map<TopicPartition, Long> offsets,
            Map<TopicPartition, Long> lags,
            Map<TopicPartition, Long> ends,
            int most) {
        var ages = new HashMap<TopicPartition, Duration>();
        var left = new HashMap<TopicPartition, Range>();
        offsets.forEach((id, offset) -> {
            Long end = ends.get(id);
            // On Apache Kafka, a share group's start offset stays below the end even when it has caught up.
            if (end != null && offset < end && lags.getOrDefault(id, 1L) > 0) {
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
