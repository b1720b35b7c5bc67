package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.membership.MembershipState;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.protocol.coordinator.ConsumerGroupCurrentMemberAssignmentKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupCurrentMemberAssignmentValue;
import io.highwater.broker.protocol.coordinator.ConsumerGroupMemberMetadataKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupMemberMetadataValue;
import io.highwater.broker.protocol.coordinator.ConsumerGroupMetadataKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupMetadataValue;
import io.highwater.broker.protocol.coordinator.ConsumerGroupRegularExpressionKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupRegularExpressionValue;
import io.highwater.broker.protocol.coordinator.ConsumerGroupTargetAssignmentMemberKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupTargetAssignmentMemberValue;
import io.highwater.broker.protocol.coordinator.ConsumerGroupTargetAssignmentMetadataKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupTargetAssignmentMetadataValue;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.wire.Message;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Rebuilds consumer groups from their records. Compaction keeps only the last record of each key, so records may
/// arrive in any order, and a tombstone may refer to an unknown key.
record ConsumerReplay(ConsumerGroupContext around) {
    /// @param value null for a tombstone
    void apply(Message key, @Nullable Message value, String owner) {
        Function<String, Optional<ConsumerGroup>> group = groupId -> value == null
                ? around.groups().find(groupId, ConsumerGroup.class)
                : Optional.of(findOrCreate(groupId, owner));
        switch (key) {
            case ConsumerGroupMetadataKey of -> group.apply(of.groupId()).ifPresent(found -> epoch(found, value));
            case ConsumerGroupTargetAssignmentMetadataKey of ->
                group.apply(of.groupId()).ifPresent(found -> targetEpoch(found, value));
            case ConsumerGroupMemberMetadataKey of ->
                group.apply(of.groupId()).ifPresent(found -> details(found.membershipState(), of.memberId(), value));
            case ConsumerGroupTargetAssignmentMemberKey of ->
                group.apply(of.groupId()).ifPresent(found -> target(found.membershipState(), of.memberId(), value));
            case ConsumerGroupCurrentMemberAssignmentKey of ->
                group.apply(of.groupId()).ifPresent(found -> progress(found.membershipState(), of.memberId(), value));
            case ConsumerGroupRegularExpressionKey of ->
                group.apply(of.groupId()).ifPresent(found -> regex(found, of.regularExpression(), value));
            default -> {} // Partition counts, which the metadata hash replaces, and other group types.
        }
    }

    private ConsumerGroup findOrCreate(String groupId, String owner) {
        var group = around.groups().findOrCreate(groupId, Groups.UNKNOWN_TIME);
        group.adopt(owner);
        return group.as(ConsumerGroup.class).orElseGet(() -> {
            var consumers = new ConsumerGroup(group, around);
            group.restore(consumers);
            return consumers;
        });
    }

    private void epoch(ConsumerGroup group, @Nullable Message value) {
        if (value instanceof ConsumerGroupMetadataValue recorded) {
            group.membershipState().setEpoch(recorded.epoch(), recorded.metadataHash());
        } else {
            around.groups().replayEnd(group.group().id(), ConsumerGroup.class);
        }
    }

    private static void targetEpoch(ConsumerGroup group, @Nullable Message value) {
        if (value instanceof ConsumerGroupTargetAssignmentMetadataValue recorded) {
            group.membershipState().setTargetEpoch(recorded.assignmentEpoch(), recorded.assignmentTimestamp());
        }
    }

    private static void details(
            MembershipState<ConsumerMemberMetadata, Partition> membershipState,
            String memberId,
            @Nullable Message value) {
        if (value instanceof ConsumerGroupMemberMetadataValue recorded) {
            membershipState.put(memberId, subscriber(recorded));
        } else {
            membershipState.member(memberId).ifPresent(membershipState::remove);
        }
    }

    private static ConsumerMemberMetadata subscriber(ConsumerGroupMemberMetadataValue recorded) {
        var classic = recorded.classicMemberMetadata();
        return new ConsumerMemberMetadata(
                recorded.instanceId(),
                recorded.rackId(),
                recorded.clientId(),
                recorded.clientHost(),
                ConsumerMemberMetadata.sorted(recorded.subscribedTopicNames()),
                Objects.requireNonNullElse(recorded.subscribedTopicRegex(), ""),
                recorded.rebalanceTimeoutMs(),
                recorded.serverAssignor(),
                classic == null || classic.supportedProtocols().isEmpty() ? null : classic(classic));
    }

    private static ConsumerMemberMetadata.Classic classic(
            ConsumerGroupMemberMetadataValue.ClassicMemberMetadata recorded) {
        return new ConsumerMemberMetadata.Classic(
                recorded.sessionTimeoutMs(),
                recorded.supportedProtocols().stream()
                        .map(one -> new JoinGroupRequest.JoinGroupRequestProtocol()
                                .name(one.name())
                                .metadata(one.metadata()))
                        .toList());
    }

    private static void target(
            MembershipState<ConsumerMemberMetadata, Partition> membershipState,
            String memberId,
            @Nullable Message value) {
        membershipState.setTarget(
                memberId,
                value instanceof ConsumerGroupTargetAssignmentMemberValue recorded
                        ? Partition.of(
                                recorded.topicPartitions(), topic -> topic.topicId(), topic -> topic.partitions())
                        : null);
    }

    private static void progress(
            MembershipState<ConsumerMemberMetadata, Partition> membershipState,
            String memberId,
            @Nullable Message value) {
        var member = membershipState.member(memberId);
        if (value instanceof ConsumerGroupCurrentMemberAssignmentValue recorded) {
            var progress = new CurrentAssignment<>(
                    recorded.memberEpoch(),
                    recorded.previousMemberEpoch(),
                    CurrentAssignment.State.of(recorded.state()),
                    withEpochs(recorded.assignedPartitions(), recorded.memberEpoch()),
                    withEpochs(recorded.partitionsPendingRevocation(), recorded.memberEpoch()));
            membershipState.setProgress(
                    member.orElseGet(() -> membershipState.put(memberId, ConsumerMemberMetadata.BLANK)), progress);
        } else {
            member.ifPresent(found -> membershipState.setProgress(found, CurrentAssignment.none()));
        }
    }

    /// Reads each partition's assignment epoch. Records from before KIP-1251 have none; the member epoch is used.
    private static SortedMap<Partition, Integer> withEpochs(
            List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> topics, int memberEpoch) {
        var partitions = new TreeMap<Partition, Integer>();
        for (var topic : topics) {
            var epochs = Objects.requireNonNullElse(topic.assignmentEpochs(), List.<Integer>of());
            for (var i = 0; i < topic.partitions().size(); i++) {
                partitions.put(
                        new Partition(topic.topicId(), topic.partitions().get(i)),
                        i < epochs.size() ? epochs.get(i) : Math.max(memberEpoch, 0));
            }
        }
        return partitions;
    }

    private static void regex(ConsumerGroup group, String regex, @Nullable Message value) {
        group.subscriptions()
                .setResolution(
                        regex,
                        value instanceof ConsumerGroupRegularExpressionValue recorded
                                ? new Subscriptions.Resolution(
                                        ConsumerMemberMetadata.sorted(recorded.topics()),
                                        Subscriptions.OUTDATED,
                                        0,
                                        false)
                                : null);
        group.group().changed();
    }
}
