package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.Member;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ConsumerGroupDescribeResponse;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/// Builds the ConsumerGroupDescribe response for a group.
record Descriptions(ConsumerGroupContext around) {
    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;

    ConsumerGroupDescribeResponse.DescribedGroup describe(String groupId) {
        var described = new ConsumerGroupDescribeResponse.DescribedGroup().groupId(groupId);
        var group = around.groups().find(groupId, ConsumerGroup.class).orElse(null);
        if (group == null) {
            var reason = around.groups().find(groupId).isPresent() ? "is not a consumer group" : "not found";
            return described
                    .errorCode(ErrorCode.GROUP_ID_NOT_FOUND.code())
                    .errorMessage("Group %s %s.".formatted(groupId, reason));
        }
        var membershipState = group.membershipState();
        return described
                .groupState(group.state())
                .groupEpoch(membershipState.epoch())
                .assignmentEpoch(membershipState.targetEpoch())
                .assignorName(group.subscriptions()
                        .assignor(group.settings().assignors())
                        .label())
                .members(membershipState.members().stream()
                        .map(member -> describe(member, membershipState.target(member.id())))
                        .toList());
    }

    private ConsumerGroupDescribeResponse.Member describe(
            Member<ConsumerMemberMetadata, Partition> member, Set<Partition> target) {
        var details = member.details();
        return new ConsumerGroupDescribeResponse.Member()
                .memberId(member.id())
                .instanceId(details.instanceId())
                .rackId(details.rackId())
                .memberEpoch(member.progress().epoch())
                .clientId(details.clientId())
                .clientHost(details.clientHost())
                .subscribedTopicNames(details.topics())
                .subscribedTopicRegex(details.regex())
                .assignment(assignment(member.progress().held().sorted().toList()))
                .targetAssignment(assignment(target))
                .memberType(details.isClassic() ? CLASSIC_MEMBER : CONSUMER_MEMBER);
    }

    /// Describes an assignment. Deleted topics have no name, and are omitted.
    private ConsumerGroupDescribeResponse.Assignment assignment(Collection<Partition> partitions) {
        var named = Partition.byTopic(
                partitions,
                (id, indexes) -> around.topics()
                        .withId(id)
                        .map(topic -> new ConsumerGroupDescribeResponse.TopicPartitions()
                                .topicId(id)
                                .topicName(topic.name())
                                .partitions(indexes)));
        return new ConsumerGroupDescribeResponse.Assignment()
                .topicPartitions(named.stream().flatMap(Optional::stream).toList());
    }
}
