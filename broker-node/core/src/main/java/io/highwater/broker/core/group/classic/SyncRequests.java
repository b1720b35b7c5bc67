package io.highwater.broker.core.group.classic;

import io.highwater.broker.core.group.classic.ClassicGroupState.CompletingRebalance;
import io.highwater.broker.core.group.classic.ClassicGroupState.Dead;
import io.highwater.broker.core.group.classic.ClassicGroupState.Empty;
import io.highwater.broker.core.group.classic.ClassicGroupState.PreparingRebalance;
import io.highwater.broker.core.group.classic.ClassicGroupState.Stable;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.SyncGroupRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Handles SyncGroup: holds the members' requests until the group leader has sent the assignment.
final class SyncRequests {
    /// The first SyncGroup version whose request includes the protocol type and name.
    private static final short NAMES_PROTOCOL = 5;

    private final Groups groups;
    private final Rebalance rebalance;
    private final Effects effects;

    SyncRequests(Groups groups, Rebalance rebalance, Effects effects) {
        this.groups = groups;
        this.rebalance = rebalance;
        this.effects = effects;
    }

    void on(SyncGroupRequest request, Caller caller) {
        var group = groups.find(request.groupId(), ClassicGroup.class);
        if (caller.version() >= NAMES_PROTOCOL && (request.protocolType() == null || request.protocolName() == null)) {
            refuse(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, caller);
        } else if (request.groupId().isEmpty()) {
            refuse(ErrorCode.INVALID_GROUP_ID, caller);
        } else if (group.isEmpty()) {
            refuse(ErrorCode.UNKNOWN_MEMBER_ID, caller);
        } else {
            on(group.get(), request, caller);
        }
    }

    private void on(ClassicGroup group, SyncGroupRequest request, Caller caller) {
        var error = check(group, request);
        var member = group.member(request.memberId());
        if (error != ErrorCode.NONE || member.isEmpty()) {
            refuse(error, caller);
        } else {
            sync(group, member.get(), request, caller);
        }
    }

    private static ErrorCode check(ClassicGroup group, SyncGroupRequest request) {
        if (group.isDead()) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        var error = group.check(request.memberId(), request.groupInstanceId());
        if (error != ErrorCode.NONE) {
            return error;
        }
        if (request.generationId() != group.generation()) {
            return ErrorCode.ILLEGAL_GENERATION;
        }
        // After a downgrade, a member may still send its own first protocol, and only needs to rejoin.
        var name = request.protocolName();
        var isOutdated = group.isPreparing()
                && name != null
                && group.member(request.memberId()).orElseThrow().supports(name);
        return contradicts(request.protocolType(), group.protocolType().orElse(null))
                        || (!isOutdated && contradicts(name, group.protocol().orElse(null)))
                ? ErrorCode.INCONSISTENT_GROUP_PROTOCOL
                : ErrorCode.NONE;
    }

    private static boolean contradicts(@Nullable String claimed, @Nullable String actual) {
        return claimed != null && !claimed.equals(actual);
    }

    private void sync(ClassicGroup group, ClassicMember member, SyncGroupRequest request, Caller caller) {
        switch (group.state()) {
            case PreparingRebalance _ -> refuse(ErrorCode.REBALANCE_IN_PROGRESS, caller);
            case CompletingRebalance completing -> {
                if (groups.mayGrow(group.group(), growth(group, request))) {
                    await(group, member, completing, request, caller);
                } else {
                    refuse(ErrorCode.GROUP_MAX_SIZE_REACHED, caller);
                }
            }
            case Stable _ -> {
                rebalance.syncArrived(group, member);
                effects.reply(caller.token(), rebalance.assignmentOf(group, member));
            }
            case Empty _, Dead _ -> refuse(ErrorCode.UNKNOWN_MEMBER_ID, caller);
        }
    }

    /// Returns by how many bytes the new assignments exceed those of the previous generation.
    private static long growth(ClassicGroup group, SyncGroupRequest request) {
        return request.assignments().isEmpty()
                ? 0
                : request.assignments().stream()
                                .mapToLong(one -> one.assignment().length)
                                .sum()
                        - group.members().stream()
                                .mapToLong(member -> member.assignment().length)
                                .sum();
    }

    private void await(
            ClassicGroup group,
            ClassicMember member,
            CompletingRebalance completing,
            SyncGroupRequest request,
            Caller caller) {
        member.awaitSync(PendingRequest.of(caller))
                .ifPresent(repeated ->
                        effects.reply(repeated.token(), Rebalance.syncRefusal(ErrorCode.REBALANCE_IN_PROGRESS)));
        rebalance.syncArrived(group, member);
        if (group.isLeader(member.id()) && !completing.assignmentInFlight()) {
            store(group, request);
        }
    }

    /// Writes the assignment before any member sees it.
    private void store(ClassicGroup group, SyncGroupRequest request) {
        Map<String, byte[]> assignments = new HashMap<>();
        request.assignments().forEach(one -> assignments.put(one.memberId(), one.assignment()));
        var generation = group.generation();
        group.amend(new CompletingRebalance(true));
        group.log().attempt(List.of(ClassicRecords.metadata(group, assignments)), (error, nowMs) -> {
            if (group.generation() != generation || !(group.state() instanceof CompletingRebalance)) {
                return; // Another rebalance has started; the next generation writes its own record.
            }
            if (error == ErrorCode.NONE) {
                rebalance.settle(group, assignments, nowMs);
            } else {
                rebalance.withdrawAssignments(group, error, nowMs);
                rebalance.startOrAdvance(group, nowMs);
            }
        });
    }

    private void refuse(ErrorCode error, Caller caller) {
        effects.reply(caller.token(), Rebalance.syncRefusal(error));
    }
}
