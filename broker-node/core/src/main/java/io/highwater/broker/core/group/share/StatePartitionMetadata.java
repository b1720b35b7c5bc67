package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.state.CoordinatorRecord;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.Topic;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.coordinator.ShareGroupStatePartitionMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupStatePartitionMetadataValue;
import io.highwater.broker.protocol.coordinator.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tracks the partitions for which a share group has, or may have, state. Only initialized partitions are assigned.
///
/// A change has three steps: the intent is written to the group's log, the share coordinators apply it, and the result
/// is written. No state is therefore orphaned if a coordinator fails midway. One change runs at a time.
final class StatePartitionMetadata {
    private final Group group;
    private final ShareGroupContext around;
    private final NavigableMap<Partition, Phase> phases = new TreeMap<>();
    private int lastStateEpoch;
    private boolean isBusy;
    /// The callback for the share coordinators' response to the change in progress.
    private @Nullable Consumer<ErrorCode> waiting;

    private enum Phase {
        INITIALIZING,
        INITIALIZED,
        DELETING
    }

    StatePartitionMetadata(Group group, ShareGroupContext around) {
        this.group = group;
        this.around = around;
    }

    static Stream<Partition> partitionsOf(Topic topic) {
        return IntStream.range(0, topic.partitionCount()).mapToObj(index -> new Partition(topic.id(), index));
    }

    SortedSet<Partition> all() {
        return Collections.unmodifiableSortedSet(phases.navigableKeySet());
    }

    SortedSet<Partition> of(Topic topic) {
        return all().subSet(new Partition(topic.id(), 0), new Partition(topic.id(), Integer.MAX_VALUE));
    }

    boolean isInitialized(Partition partition) {
        return phases.get(partition) == Phase.INITIALIZED;
    }

    /// Returns an upper bound for the state epochs of all changes so far.
    int lastStateEpoch() {
        return lastStateEpoch;
    }

    boolean isBusy() {
        return isBusy;
    }

    /// Returns the partitions of deleted topics, and partitions whose deletion was interrupted.
    List<Partition> obsolete() {
        return all().stream()
                .filter(partition -> phases.get(partition) == Phase.DELETING
                        || around.topics().isDeleted(partition.topicId()))
                .toList();
    }

    /// Returns the start offsets for the uninitialized partitions of these topics. A partition added to a topic
    /// that the group already reads starts at 0, or its first records would be lost (KAFKA-20742).
    Map<Partition, Long> missing(Stream<Topic> topics) {
        var starts = new TreeMap<Partition, Long>();
        topics.forEach(topic -> {
            var start = of(topic).stream().anyMatch(this::isInitialized) ? 0 : StateChange.UNDECIDED;
            partitionsOf(topic)
                    .filter(partition -> !isInitialized(partition))
                    .forEach(partition -> starts.put(partition, start));
        });
        return starts;
    }

    // ---- changes

    /// @param then receives the outcome, never before this method has returned
    void change(StateChange change, Consumer<ErrorCode> then) {
        isBusy = true;
        lastStateEpoch = change.stateEpoch();
        change.startOffsets().keySet().forEach(partition -> phases.putIfAbsent(partition, Phase.INITIALIZING));
        change.deletions().forEach(partition -> phases.put(partition, Phase.DELETING));
        Consumer<ErrorCode> end = error -> {
            isBusy = false;
            then.accept(error);
        };
        group.log().attempt(List.of(record()), (error, _) -> {
            if (error == ErrorCode.NONE) {
                waiting = end;
                around.changes().accept(change);
            } else {
                end.accept(error);
            }
        });
    }

    void onChanged(StateChange change, long nowMs) {
        var end = Objects.requireNonNull(waiting);
        waiting = null;
        change.startOffsets().keySet().forEach(partition -> phases.put(partition, Phase.INITIALIZED));
        change.deletions().forEach(phases::remove);
        group.log().after(group.log().put(record()), nowMs, (error, _) -> end.accept(error));
    }

    void onFailed(ErrorCode error) {
        var end = waiting;
        waiting = null;
        if (end != null) {
            end.accept(error);
        }
    }

    // ---- the record

    private CoordinatorRecord record() {
        return new CoordinatorRecord(
                new ShareGroupStatePartitionMetadataKey().groupId(group.id()),
                new ShareGroupStatePartitionMetadataValue()
                        .initializingTopics(topicsIn(Phase.INITIALIZING))
                        .initializedTopics(topicsIn(Phase.INITIALIZED))
                        .deletingTopics(topicsIn(Phase.DELETING).stream()
                                .map(topic -> new ShareGroupStatePartitionMetadataValue.TopicInfo()
                                        .topicId(topic.topicId())
                                        .topicName(topic.topicName()))
                                .toList()));
    }

    private List<TopicPartitionsInfo> topicsIn(Phase phase) {
        return Partition.byTopic(
                all().stream()
                        .filter(partition -> phases.get(partition) == phase)
                        .toList(),
                (id, indexes) -> new TopicPartitionsInfo()
                        .topicId(id)
                        .topicName(around.topics().withId(id).map(Topic::name).orElse("<UNKNOWN>"))
                        .partitions(indexes));
    }

    /// Replays the record. It lists no partitions of topics being deleted; 0 stands for all until [#onLoaded].
    void replay(ShareGroupStatePartitionMetadataValue recorded) {
        phases.clear();
        recorded.deletingTopics().forEach(topic -> phases.put(new Partition(topic.topicId(), 0), Phase.DELETING));
        replay(recorded.initializingTopics(), Phase.INITIALIZING);
        replay(recorded.initializedTopics(), Phase.INITIALIZED);
        group.changed();
    }

    private void replay(List<TopicPartitionsInfo> topics, Phase phase) {
        Partition.of(topics, topic -> topic.topicId(), topic -> topic.partitions())
                .forEach(partition -> phases.put(partition, phase));
    }

    void onLoaded(int groupEpoch) {
        lastStateEpoch = groupEpoch;
        topicsIn(Phase.DELETING).stream()
                .flatMap(topic -> around.topics().withId(topic.topicId()).stream())
                .flatMap(StatePartitionMetadata::partitionsOf)
                .forEach(partition -> phases.putIfAbsent(partition, Phase.DELETING));
    }
}
