package io.highwater.broker.core.group.offset;

import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Completion;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.core.group.state.Topics;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.DeleteGroupsRequest;
import io.highwater.broker.protocol.message.DeleteGroupsResponse;
import io.highwater.broker.protocol.message.DeleteGroupsResponse.DeletableGroupResult;
import io.highwater.broker.protocol.message.OffsetDeleteRequest;
import io.highwater.broker.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.highwater.broker.protocol.message.OffsetDeleteResponse;
import io.highwater.broker.protocol.message.OffsetDeleteResponse.OffsetDeleteResponsePartition;
import io.highwater.broker.protocol.message.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Deletes offsets and groups, on request or when they have been unused for the retention time.
public final class OffsetRemovals {
    private final OffsetSettings settings;
    private final Groups groups;
    private final Effects effects;
    private final Topics topics;

    public OffsetRemovals(OffsetSettings settings, Groups groups, Effects effects, Topics topics) {
        this.settings = settings;
        this.groups = groups;
        this.effects = effects;
        this.topics = topics;
    }

    // ---- DeleteGroups

    public void onDeleteGroups(DeleteGroupsRequest request, Caller caller) {
        var response = new DeleteGroupsResponse();
        var doomed = new HashSet<String>();
        for (var groupId : request.groupsNames()) {
            var error = groups.find(groupId)
                    .map(group -> group.kind().admitDelete())
                    .orElse(ErrorCode.GROUP_ID_NOT_FOUND);
            var result = new DeletableGroupResult().groupId(groupId).errorCode(error.code());
            response.results().add(result);
            if (error == ErrorCode.NONE) {
                doomed.add(groupId);
                delete(groups.find(groupId).orElseThrow(), outcome -> {
                    result.errorCode(outcome.code());
                    doomed.remove(groupId);
                    if (doomed.isEmpty()) {
                        effects.reply(caller.token(), response);
                    }
                });
            }
        }
        if (doomed.isEmpty()) {
            effects.reply(caller.token(), response);
        }
    }

    private void delete(Group group, Consumer<ErrorCode> then) {
        group.kind().dissolve(error -> {
            if (error == ErrorCode.NONE) {
                deleteRecords(group, then);
            } else {
                then.accept(error);
            }
        });
    }

    private void deleteRecords(Group group, Consumer<ErrorCode> then) {
        // Delete the offsets first, so that a reader of the log never sees offsets of a deleted group.
        var tombstones =
                new ArrayList<>(OffsetRecords.tombstones(group, group.offsets().partitions()));
        tombstones.addAll(group.kind().tombstones());
        group.kind().doom();
        group.log().attempt(tombstones, (error, _) -> {
            if (error == ErrorCode.NONE) {
                groups.remove(group.id());
            } else {
                group.kind().revive();
            }
            then.accept(error);
        });
    }

    // ---- OffsetDelete

    public void onOffsetDelete(OffsetDeleteRequest request, Caller caller) {
        var group = groups.find(request.groupId());
        var error = request.groupId().isEmpty()
                ? ErrorCode.INVALID_GROUP_ID
                : group.map(OffsetRemovals::checkOffsetDelete).orElse(ErrorCode.GROUP_ID_NOT_FOUND);
        if (error != ErrorCode.NONE || group.isEmpty()) {
            effects.reply(caller.token(), new OffsetDeleteResponse().errorCode(error.code()));
        } else {
            delete(group.get(), request, caller);
        }
    }

    private static ErrorCode checkOffsetDelete(Group group) {
        return group.kind().isDead()
                ? ErrorCode.COORDINATOR_NOT_AVAILABLE
                : group.kind().admitOffsetDelete();
    }

    private void delete(Group group, OffsetDeleteRequest request, Caller caller) {
        var response = new OffsetDeleteResponse();
        var removed = new ArrayList<TopicPartition>();
        for (var topic : request.topics()) {
            response.topics().add(delete(group, topic, removed));
        }
        if (removed.isEmpty()) {
            effects.reply(caller.token(), response);
            return;
        }
        remove(
                group,
                removed,
                (error, _) -> effects.reply(
                        caller.token(),
                        error == ErrorCode.NONE ? response : new OffsetDeleteResponse().errorCode(error.code())));
    }

    private static OffsetDeleteResponseTopic delete(
            Group group, OffsetDeleteRequestTopic topic, List<TopicPartition> removed) {
        var result = new OffsetDeleteResponseTopic().name(topic.name());
        var error = group.kind().isSubscribedTo(topic.name()) ? ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC : ErrorCode.NONE;
        for (var partition : topic.partitions()) {
            var index = partition.partitionIndex();
            result.partitions()
                    .add(new OffsetDeleteResponsePartition()
                            .partitionIndex(index)
                            .errorCode(error.code()));
            var exists = group.offsets().find(topic.name(), index).isPresent()
                    || group.offsets().isUnstable(topic.name(), index);
            if (error == ErrorCode.NONE && exists) {
                removed.add(new TopicPartition(topic.name(), index));
            }
        }
        return result;
    }

    private void remove(Group group, List<TopicPartition> removed, Completion then) {
        effects.append(
                OffsetRecords.tombstones(group, removed), group.owner(), ProducerIdAndEpoch.NONE, (error, nowMs) -> {
                    if (error == ErrorCode.NONE) {
                        removed.forEach(partition -> group.offsets().remove(partition.topic(), partition.partition()));
                    }
                    then.done(error, nowMs);
                });
    }

    // ---- deleted topics

    /// Deletes all groups' offsets for these deleted topics.
    public void onTopicsDeleted(List<String> names) {
        var deleted = Set.copyOf(names);
        for (var group : groups.all()) {
            var gone = group.offsets().partitions().stream()
                    .filter(partition -> deleted.contains(partition.topic()))
                    .toList();
            if (!gone.isEmpty() && !group.kind().isDead()) {
                remove(group, gone, (_, _) -> {});
            }
        }
    }

    // ---- expiry

    /// @param nowMs the wall-clock time
    public void expire(long nowMs) {
        for (var group : groups.all()) {
            group.log().retry();
            if (!group.kind().isDead()) {
                expire(group, nowMs);
            }
        }
    }

    private void expire(Group group, long nowMs) {
        var expired = expired(group, nowMs);
        var left = group.offsets().partitions().size() - expired.size();
        if (left == 0 && group.kind().isAbandoned()) {
            delete(group, _ -> {});
        } else if (!expired.isEmpty()) {
            remove(group, expired, (_, _) -> {});
        }
    }

    private List<TopicPartition> expired(Group group, long nowMs) {
        var expired = new ArrayList<TopicPartition>();
        group.offsets()
                .all()
                .forEach((topic, partitions) -> partitions.forEach((partition, offset) -> {
                    var baseMs = group.kind().retentionBaseMs(offset.commitTimestampMs());
                    var isExpired = baseMs.isPresent()
                            && !group.kind().isSubscribedTo(topic)
                            && offset.isExpired(baseMs.getAsLong(), nowMs, settings.offsetsRetentionMs());
                    if ((isExpired || topics.isDeleted(offset.topicId()))
                            && !group.offsets().isUnstable(topic, partition)) {
                        expired.add(new TopicPartition(topic, partition));
                    }
                }));
        return expired;
    }
}
