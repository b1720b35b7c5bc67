package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.Refusal;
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

/// Moves and deletes the start offsets of share groups that have no members.
public final class OffsetRequests {
    private final Surroundings around;

    OffsetRequests(Surroundings around) {
        this.around = around;
    }

    /// Makes the group if it is new.
    public void alter(AlterShareGroupOffsetsRequest request, Caller caller, long nowMs) {
        var startOffsets = new TreeMap<Partition, Long>();
        var response = new AlterShareGroupOffsetsResponse();
        request.topics().forEach(topic -> response.responses().add(resolve(topic, startOffsets)));
        around.withGroupOrNew(
                        request.groupId(),
                        caller,
                        nowMs,
                        group -> checkIdle(group).or(() -> {
                            var added = startOffsets.keySet().stream()
                                    .filter(one -> !group.register().all().contains(one))
                                    .count();
                            if (!around.groups().mayGrow(group.group(), Planner.PARTITION_BYTES * added)) {
                                return Optional.of(Refusal.NO_MEMORY);
                            }
                            group.planner().raiseEpoch();
                            group.register()
                                    .change(
                                            new StateChange(
                                                    request.groupId(),
                                                    group.roster().epoch(),
                                                    startOffsets,
                                                    List.of()),
                                            error -> reply(
                                                    caller,
                                                    error == ErrorCode.NONE
                                                            ? response
                                                            : new AlterShareGroupOffsetsResponse()
                                                                    .errorCode(error.code())));
                            return Optional.empty();
                        }))
                .ifPresent(refusal -> reply(
                        caller,
                        new AlterShareGroupOffsetsResponse()
                                .errorCode(refusal.error().code())
                                .errorMessage(refusal.message())));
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
        around.withGroup(
                        request.groupId(),
                        group -> checkIdle(group).or(() -> {
                            var deletions = new TreeSet<Partition>();
                            var response = new DeleteShareGroupOffsetsResponse();
                            request.topics()
                                    .forEach(topic ->
                                            response.responses().add(resolve(group, topic.topicName(), deletions)));
                            group.register()
                                    .change(
                                            new StateChange(
                                                    request.groupId(),
                                                    group.roster().epoch(),
                                                    Map.of(),
                                                    List.copyOf(deletions)),
                                            error -> reply(
                                                    caller,
                                                    error == ErrorCode.NONE
                                                            ? response
                                                            : new DeleteShareGroupOffsetsResponse()
                                                                    .errorCode(error.code())));
                            return Optional.empty();
                        }))
                .ifPresent(refusal -> reply(
                        caller,
                        new DeleteShareGroupOffsetsResponse()
                                .errorCode(refusal.error().code())
                                .errorMessage(refusal.message())));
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

    private static Optional<Refusal> checkIdle(ShareGroup group) {
        if (!group.isEmpty()) {
            return Refusal.of(ErrorCode.NON_EMPTY_GROUP, "The group is not empty.");
        }
        return group.register().isBusy()
                ? Refusal.of(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "The group's offsets are being changed.")
                : Optional.empty();
    }

    private void reply(Caller caller, Message response) {
        around.effects().reply(caller.token(), response);
    }
}
