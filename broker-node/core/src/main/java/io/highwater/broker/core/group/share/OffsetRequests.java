package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.HeartbeatError;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Topic;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsResponse;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import io.highwater.broker.protocol.message.DeleteShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.DeleteShareGroupOffsetsResponse;
import io.highwater.broker.protocol.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import io.highwater.broker.protocol.wire.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// Alters and deletes the start offsets of share groups that have no members.
public final class OffsetRequests {
    private final ShareGroupContext around;

    OffsetRequests(ShareGroupContext around) {
        this.around = around;
    }

    /// Handles AlterShareGroupOffsets, and creates the group if it does not exist.
    public void alter(AlterShareGroupOffsetsRequest request, Caller caller, long nowMs) {
        Function<ShareGroup, Optional<HeartbeatError>> ifIdle =
                group -> checkIdle(group).or(() -> alter(group, request, caller, nowMs));
        around.withGroupOrNew(request.groupId(), caller, nowMs, ifIdle)
                .ifPresent(refusal -> reply(caller, notAltered(refusal.error()).errorMessage(refusal.message())));
    }

    private Optional<HeartbeatError> alter(
            ShareGroup group, AlterShareGroupOffsetsRequest request, Caller caller, long nowMs) {
        var startOffsets = new TreeMap<Partition, Long>();
        var response = new AlterShareGroupOffsetsResponse();
        request.topics().forEach(topic -> response.responses().add(resolve(topic, startOffsets)));
        var register = group.register();
        var added = startOffsets.keySet().stream()
                .filter(one -> !register.all().contains(one))
                .count();
        if (!around.groups().mayGrow(group.group(), TargetAssignmentBuilder.PARTITION_BYTES * added)) {
            return Optional.of(HeartbeatError.NO_MEMORY);
        }
        register.change(
                new StateChange(request.groupId(), group.newStateEpoch(nowMs), startOffsets, List.of()),
                error -> reply(caller, error == ErrorCode.NONE ? response : notAltered(error)));
        return Optional.empty();
    }

    private static AlterShareGroupOffsetsResponse notAltered(ErrorCode error) {
        return new AlterShareGroupOffsetsResponse().errorCode(error.code());
    }

    private AlterShareGroupOffsetsResponseTopic resolve(
            AlterShareGroupOffsetsRequestTopic asked, Map<Partition, Long> startOffsets) {
        var topic = around.topics().named(asked.topicName()).orElse(new Topic(asked.topicName(), Uuid.ZERO, 0));
        var answer = new AlterShareGroupOffsetsResponseTopic()
                .topicName(topic.name())
                .topicId(topic.id());
        for (var partition : asked.partitions()) {
            var index = partition.partitionIndex();
            var result = new AlterShareGroupOffsetsResponsePartition().partitionIndex(index);
            if (index < 0 || index >= topic.partitionCount()) {
                result.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
            } else if (partition.startOffset() < StateChange.UNDECIDED) {
                result.errorCode(ErrorCode.INVALID_REQUEST.code()).errorMessage("The start offset is negative.");
            } else {
                startOffsets.put(new Partition(topic.id(), index), partition.startOffset());
            }
            answer.partitions().add(result);
        }
        return answer;
    }

    public void delete(DeleteShareGroupOffsetsRequest request, Caller caller) {
        around.withGroup(request.groupId(), group -> checkIdle(group).or(() -> delete(group, request, caller)))
                .ifPresent(refusal -> reply(caller, notDeleted(refusal.error()).errorMessage(refusal.message())));
    }

    private Optional<HeartbeatError> delete(ShareGroup group, DeleteShareGroupOffsetsRequest request, Caller caller) {
        var deletions = new TreeSet<Partition>();
        var response = new DeleteShareGroupOffsetsResponse();
        request.topics().forEach(topic -> response.responses().add(resolve(group, topic.topicName(), deletions)));
        var change =
                new StateChange(request.groupId(), group.membershipState().epoch(), Map.of(), List.copyOf(deletions));
        group.register().change(change, error -> reply(caller, error == ErrorCode.NONE ? response : notDeleted(error)));
        return Optional.empty();
    }

    private static DeleteShareGroupOffsetsResponse notDeleted(ErrorCode error) {
        return new DeleteShareGroupOffsetsResponse().errorCode(error.code());
    }

    private DeleteShareGroupOffsetsResponseTopic resolve(ShareGroup group, String name, Set<Partition> deletions) {
        var answer = new DeleteShareGroupOffsetsResponseTopic().topicName(name);
        var topic = around.topics().named(name).orElse(null);
        if (topic == null || group.register().of(topic).isEmpty()) {
            return answer.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .errorMessage(topic == null ? null : "There is no offset information to delete.");
        }
        deletions.addAll(group.register().of(topic));
        return answer.topicId(topic.id());
    }

    private static Optional<HeartbeatError> checkIdle(ShareGroup group) {
        if (!group.isEmpty()) {
            return HeartbeatError.of(ErrorCode.NON_EMPTY_GROUP, "The group is not empty.");
        }
        return group.register().isBusy()
                ? HeartbeatError.of(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "The group's offsets are being changed.")
                : Optional.empty();
    }

    private void reply(Caller caller, Message response) {
        around.effects().reply(caller.token(), response);
    }
}
