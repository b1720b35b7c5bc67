package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.Membership;
import io.highwater.broker.core.group.membership.MembershipState;
import io.highwater.broker.core.group.state.CoordinatorRecord;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.GroupKind;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ListGroupsResponse;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A share group: a [Membership] in which several members may be assigned the same partition. A share group has no
/// committed offsets and does not expire.
public final class ShareGroup implements GroupKind {
    /// Heap overhead of the components of an empty group, in bytes.
    private static final int BYTES = 700;

    private static final String TYPE = "share";

    private final Group group;
    private final ShareGroupContext around;
    private final MembershipState<Subscription, Partition> membershipState;
    private final Membership<Subscription, Partition> membership;
    private final StatePartitionMetadata register;
    private final TargetAssignmentBuilder planner;
    private boolean isDead;

    ShareGroup(Group group, ShareGroupContext around) {
        this.group = group;
        this.around = around;
        this.membershipState = new MembershipState<>(group, (_, _) -> {});
        this.membership = new Membership<>(group, membershipState, new ShareRecords(group.id()), around.effects());
        this.register = new StatePartitionMetadata(group, around);
        this.planner = new TargetAssignmentBuilder(group, membershipState, membership, register, around);
    }

    // ---- components

    Group group() {
        return group;
    }

    MembershipState<Subscription, Partition> membershipState() {
        return membershipState;
    }

    Membership<Subscription, Partition> membership() {
        return membership;
    }

    StatePartitionMetadata register() {
        return register;
    }

    TargetAssignmentBuilder planner() {
        return planner;
    }

    ShareSettings settings() {
        return around.settings().apply(group.id());
    }

    String state() {
        if (isDead) {
            return "Dead";
        }
        return isEmpty() ? "Empty" : "Stable";
    }

    @Override
    public ListGroupsResponse.ListedGroup listed() {
        return new ListGroupsResponse.ListedGroup()
                .groupId(group.id())
                .protocolType(TYPE)
                .groupState(state())
                .groupType(TYPE);
    }

    @Override
    public long bytes() {
        return BYTES
                + membershipState.bytes()
                + TargetAssignmentBuilder.PARTITION_BYTES
                        * (membershipState.unitCount() + register.all().size());
    }

    // ---- events

    /// Restarts the members' deadlines, so that the time without a coordinator does not count against them.
    public void onLoaded(long nowMs) {
        register.onLoaded(membershipState.epoch());
        membership.onLoaded();
        membership.startDeadlines(_ -> settings().sessionTimeoutMs(), nowMs);
    }

    public void onResigned() {
        register.onFailed(ErrorCode.NOT_COORDINATOR);
    }

    /// Removes a member that has left or timed out.
    public void remove(String memberId, long nowMs) {
        membershipState.member(memberId).ifPresent(member -> {
            membership.remove(member);
            raiseEpoch(nowMs);
        });
    }

    /// Returns an unused state epoch. It must not exceed the group epoch, or Apache Kafka would be fenced.
    int newStateEpoch(long nowMs) {
        if (register.lastStateEpoch() >= membershipState.epoch()) {
            raiseEpoch(nowMs);
        }
        return membershipState.epoch();
    }

    private void raiseEpoch(long nowMs) {
        planner.raiseEpoch();
        if (isEmpty()) {
            membership.setTargets(Map.of(), nowMs);
        }
    }

    // ---- committed offsets

    @Override
    public ErrorCode admitCommit(OffsetCommitRequest request, boolean isTransactional, short version, long nowMs) {
        return ErrorCode.GROUP_ID_NOT_FOUND;
    }

    /// Admits the fetch, although a share group has no committed offsets.
    @Override
    public ErrorCode admitFetch(@Nullable String memberId, int memberEpoch) {
        return ErrorCode.NONE;
    }

    @Override
    public ErrorCode admitOffsetDelete() {
        return ErrorCode.GROUP_ID_NOT_FOUND;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return !isEmpty();
    }

    @Override
    public boolean isAtWork() {
        return !isEmpty();
    }

    @Override
    public OptionalLong retentionBaseMs(long commitTimestampMs) {
        return OptionalLong.empty();
    }

    // ---- deletion

    @Override
    public boolean isEmpty() {
        return membershipState.size() == 0;
    }

    @Override
    public boolean isAbandoned() {
        return false;
    }

    @Override
    public boolean isBlank() {
        return false;
    }

    @Override
    public ErrorCode admitDelete() {
        return isEmpty() && register.isBusy() ? ErrorCode.COORDINATOR_LOAD_IN_PROGRESS : GroupKind.super.admitDelete();
    }

    @Override
    public void dissolve(Consumer<ErrorCode> then) {
        register.change(
                new StateChange(group.id(), membershipState.epoch(), Map.of(), List.copyOf(register.all())), then);
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        return Stream.concat(membership.tombstones().stream(), new ShareRecords(group.id()).groupTombstones())
                .toList();
    }

    @Override
    public void doom() {
        isDead = true;
    }

    @Override
    public void revive() {
        isDead = false;
    }

    @Override
    public boolean isDead() {
        return isDead;
    }
}
