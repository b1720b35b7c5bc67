package io.highwater.broker.core.group.classic;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.JoinGroupResponse;

/// Builds JoinGroup responses for each API version.
public final class JoinReplies {
    private static final short MEMBER_ID_REQUIRED = 4;
    private static final short NULLABLE_PROTOCOL_NAME = 7;
    private static final short SKIP_ASSIGNMENT = 9;
    private static final String NO_MEMBER = "";

    private JoinReplies() {}

    /// Whether a new dynamic member must join again with an assigned member id, so that a client that lost the
    /// first response does not leave an unused member in the group.
    public static boolean requiresMemberId(JoinGroupRequest request, short version) {
        return version >= MEMBER_ID_REQUIRED && request.memberId().isEmpty() && request.groupInstanceId() == null;
    }

    public static JoinGroupResponse refusal(String memberId, ErrorCode error, short version) {
        var response =
                new JoinGroupResponse().memberId(memberId).leader(NO_MEMBER).errorCode(error.code());
        return version < NULLABLE_PROTOCOL_NAME ? response.protocolName("") : response.protocolName(null);
    }

    /// Returns the response for a client that is no longer a member.
    static JoinGroupResponse removed(short version) {
        return refusal(NO_MEMBER, ErrorCode.UNKNOWN_MEMBER_ID, version);
    }

    /// Returns the response for a member of the current generation. The leader also gets the member list.
    static JoinGroupResponse joined(ClassicGroup group, ClassicMember member, short version) {
        var response = welcome(group, member, version).leader(group.leader().orElse(NO_MEMBER));
        return group.isLeader(member.id()) ? response.members(group.memberMetadata()) : response;
    }

    /// Returns the response for a member that rejoins without a rebalance. It has no member list.
    static JoinGroupResponse unchanged(ClassicGroup group, ClassicMember member, short version) {
        return welcome(group, member, version).leader(group.leader().orElse(NO_MEMBER));
    }

    /// Returns the response for a returning static member, which keeps its assignment. A leader must not reassign:
    /// newer clients get `skipAssignment`, and older ones get their previous member id as the leader's.
    static JoinGroupResponse returned(ClassicGroup group, ClassicMember member, String formerLeader, short version) {
        if (version < SKIP_ASSIGNMENT) {
            return welcome(group, member, version).leader(formerLeader);
        }
        return joined(group, member, version).skipAssignment(group.isLeader(member.id()));
    }

    private static JoinGroupResponse welcome(ClassicGroup group, ClassicMember member, short version) {
        return new JoinGroupResponse()
                .memberId(member.id())
                .generationId(group.generation())
                .protocolType(group.protocolType().orElse(null))
                .protocolName(group.protocol().orElse(version < NULLABLE_PROTOCOL_NAME ? "" : null));
    }
}
