package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.membership.HeartbeatError;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.core.group.state.Topics;
import io.highwater.broker.protocol.ErrorCode;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The dependencies that all share groups of a coordinator have in common.
///
/// @param settings looks up a group's settings by group id; they can change at any time
/// @param changes forwards a state change to the share coordinators
record ShareGroupContext(
        Groups groups,
        Effects effects,
        Topics topics,
        Function<String, ShareSettings> settings,
        Consumer<StateChange> changes) {
    /// Applies a request to its share group, or returns an error if the group is missing or being deleted.
    Optional<HeartbeatError> withGroup(String groupId, Function<ShareGroup, Optional<HeartbeatError>> request) {
        return groups.find(groupId, ShareGroup.class)
                .map(group -> group.isDead()
                        ? HeartbeatError.of(ErrorCode.COORDINATOR_NOT_AVAILABLE, "The group is being deleted.")
                        : request.apply(group))
                .orElseGet(() -> Optional.of(notFound(groupId)));
    }

    /// Like [#withGroup], but creates an unknown group, and removes it again if the request is rejected.
    Optional<HeartbeatError> withGroupOrNew(
            String groupId, Caller caller, long nowMs, Function<ShareGroup, Optional<HeartbeatError>> request) {
        if (groups.find(groupId).isPresent()) {
            return withGroup(groupId, request);
        }
        var refusal = request.apply(findOrCreate(groupId, caller.user(), nowMs));
        refusal.ifPresent(_ -> groups.remove(groupId));
        return refusal;
    }

    ShareGroup findOrCreate(String groupId, String owner, long nowMs) {
        var group = groups.findOrCreate(groupId, nowMs);
        group.adopt(owner);
        return group.as(ShareGroup.class).orElseGet(() -> {
            var members = new ShareGroup(group, this);
            group.restore(members);
            return members;
        });
    }

    HeartbeatError notFound(String groupId) {
        var reason = groups.find(groupId).isPresent() ? "is not a share group" : "not found";
        return new HeartbeatError(ErrorCode.GROUP_ID_NOT_FOUND, "Group %s %s.".formatted(groupId, reason));
    }
}
