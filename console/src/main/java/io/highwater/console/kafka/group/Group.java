package io.highwater.console.kafka.group;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// A Kafka group and its committed offsets.
///
/// @param positions sorted by topic and partition
/// @param problem why the offsets are unknown, or empty
/// @param committedTopics the topics in which the group has committed an offset
public record Group(GroupListing listing, List<Position> positions, String problem, Set<String> committedTopics) {
    /// @param offset the committed offset, or else the log start offset
    /// @param end the end offset; null for a partition without a leader
    /// @param lag the remaining offsets, including transaction markers as in Kafka's tools
    /// @param age the age of the first unread record; null if it was not looked up
    public record Position(
            TopicPartition id,
            long offset,
            boolean isCommitted,
            @Nullable Long end,
            long lag,
            @Nullable Duration age) {}

    public String name() {
        return listing.groupId();
    }

    /// Returns the group type, with the protocol for a classic group, such as `Classic (connect)`.
    public String type() {
        GroupType type = listing.type().orElse(GroupType.CLASSIC);
        return type == GroupType.CLASSIC && !listing.protocol().isEmpty()
                ? "%s (%s)".formatted(type, listing.protocol())
                : type.toString();
    }

    public boolean isShared() {
        return listing.type().equals(Optional.of(GroupType.SHARE));
    }

    public String state() {
        return listing.groupState().orElse(GroupState.UNKNOWN).name();
    }

    /// Returns a copy with only the positions in the given topic.
    public Group in(String topic) {
        return new Group(
                listing,
                positions.stream()
                        .filter(position -> position.id.topic().equals(topic))
                        .toList(),
                problem,
                committedTopics);
    }

    public long lag() {
        return positions.stream().mapToLong(Position::lag).sum();
    }

    /// Returns the greatest known age of an unread record.
    public Duration age() {
        return positions.stream()
                .flatMap(position -> Stream.ofNullable(position.age))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /// Whether some ages are unknown, so that the group may be further behind than reported.
    public boolean isPartial() {
        return !problem.isEmpty() || positions.stream().anyMatch(position -> position.age == null);
    }

    /// Returns the likely cause of the group's lag.
    public String cause() {
        return switch (listing.groupState().orElse(GroupState.UNKNOWN)) {
            case EMPTY, DEAD -> "It has no member: its service is down.";
            case STABLE, UNKNOWN ->
                isShared()
                        ? "Its members are slow or fail on a record, or its dead letters cannot be written."
                        : "Its members are slow, wait for their database, or fail on a record.";
            default -> "It is rebalancing.";
        };
    }
}
