package io.highwater.broker.core.group.classic;

import io.highwater.broker.core.group.state.CoordinatorRecord;
import io.highwater.broker.protocol.coordinator.GroupMetadataKey;
import io.highwater.broker.protocol.coordinator.GroupMetadataValue;
import io.highwater.broker.protocol.coordinator.GroupMetadataValue.MemberMetadata;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import java.util.List;
import java.util.Map;

/// Builds the single metadata record of a classic group, which contains all its members.
final class ClassicRecords {
    private ClassicRecords() {}

    /// Returns the group's metadata record with these assignments. A member without one gets an empty one.
    static CoordinatorRecord metadata(ClassicGroup group, Map<String, byte[]> assignments) {
        var members = group.members().stream()
                .map(member -> new MemberMetadata()
                        .memberId(member.id())
                        .groupInstanceId(member.instanceId())
                        .clientId(member.clientId())
                        .clientHost(member.clientHost())
                        .rebalanceTimeout(member.rebalanceTimeoutMs())
                        .sessionTimeout(member.sessionTimeoutMs())
                        .subscription(group.metadataOf(member))
                        .assignment(assignments.getOrDefault(member.id(), ClassicMember.NO_ASSIGNMENT)))
                .toList();
        var value = new GroupMetadataValue()
                .protocolType(group.protocolType().orElse(""))
                .generation(group.generation())
                .protocol(group.protocol().orElse(null))
                .leader(group.leader().orElse(null))
                .currentStateTimestamp(group.stateSinceMs())
                .members(members);
        return new CoordinatorRecord(new GroupMetadataKey().group(group.id()), value);
    }

    static CoordinatorRecord tombstone(String groupId) {
        return CoordinatorRecord.tombstone(new GroupMetadataKey().group(groupId));
    }

    /// Restores a recorded group into an empty instance.
    static void restore(ClassicGroup group, GroupMetadataValue value) {
        for (var member : value.members()) {
            group.add(member(member, value), value.protocolType());
        }
        group.restore(
                value.generation(),
                value.protocolType().isEmpty() ? null : value.protocolType(),
                value.protocol(),
                value.leader(),
                value.currentStateTimestamp());
        group.restored();
    }

    private static ClassicMember member(MemberMetadata recorded, GroupMetadataValue group) {
        var protocol = new JoinGroupRequest.JoinGroupRequestProtocol()
                .name(group.protocol() == null ? "" : group.protocol())
                .metadata(recorded.subscription());
        var member = new ClassicMember(
                recorded.memberId(),
                recorded.groupInstanceId(),
                recorded.clientId(),
                recorded.clientHost(),
                recorded.rebalanceTimeout() < 0 ? recorded.sessionTimeout() : recorded.rebalanceTimeout(),
                recorded.sessionTimeout(),
                List.of(protocol));
        member.assign(recorded.assignment());
        return member;
    }
}
