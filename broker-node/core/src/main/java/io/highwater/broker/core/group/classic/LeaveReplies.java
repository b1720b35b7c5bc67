package io.highwater.broker.core.group.classic;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.LeaveGroupRequest;
import io.highwater.broker.protocol.message.LeaveGroupResponse;
import java.util.ArrayList;
import java.util.List;

/// Reads LeaveGroup requests and builds their responses for each API version.
public final class LeaveReplies {
    /// The first LeaveGroup version in which one request can remove several members.
    private static final short BATCHED_LEAVE = 3;

    private LeaveReplies() {}

    public static List<LeaveGroupRequest.MemberIdentity> leaving(LeaveGroupRequest request, short version) {
        return version < BATCHED_LEAVE
                ? List.of(new LeaveGroupRequest.MemberIdentity().memberId(request.memberId()))
                : request.members();
    }

    public static LeaveGroupResponse.MemberResponse result(LeaveGroupRequest.MemberIdentity identity, ErrorCode error) {
        return new LeaveGroupResponse.MemberResponse()
                .memberId(identity.memberId())
                .groupInstanceId(identity.groupInstanceId())
                .errorCode(error.code());
    }

    /// @param error the top-level error; unless it is `NONE`, the members' results are omitted
    public static LeaveGroupResponse answer(
            List<LeaveGroupResponse.MemberResponse> results, ErrorCode error, short version) {
        var response = new LeaveGroupResponse().errorCode(error.code());
        if (error != ErrorCode.NONE) {
            return response;
        }
        return version < BATCHED_LEAVE
                ? response.errorCode(results.getFirst().errorCode())
                : response.members(new ArrayList<>(results));
    }
}
