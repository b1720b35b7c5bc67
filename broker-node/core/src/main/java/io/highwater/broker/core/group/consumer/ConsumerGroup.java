package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.classic.ClassicGroup;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.membership.HeartbeatError;
import io.highwater.broker.core.group.membership.Member;
import io.highwater.broker.core.group.membership.Membership;
import io.highwater.broker.core.group.membership.MembershipState;
import io.highwater.broker.core.group.membership.ReportedAssignment;
import io.highwater.broker.core.group.state.CoordinatorRecord;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.GroupKind;
import io.highwater.broker.core.group.state.Topic;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.ListGroupsResponse;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A consumer group: a [Membership] that assigns partitions, plus the rules for the group's offsets.
///
/// Sections: components; operations common to both protocols; offsets; deletion.
public final class ConsumerGroup implements GroupKind {
    /// Heap overhead of the components of an empty group, in bytes.
    private static final int BYTES = 900;

    /// The first OffsetCommit version that supports member epochs.
    private static final short COMMIT_WITH_EPOCH = 9;

    private final Group group;
    private final ConsumerGroupContext around;
    private final Subscriptions subscriptions = new Subscriptions();
    private final ConsumerRecords records;
    private final MembershipState<ConsumerMemberMetadata, Partition> membershipState;
    private final Membership<ConsumerMemberMetadata, Partition> membership;
    private final TargetAssignmentBuilder planner;
    private boolean isDead;

    ConsumerGroup(Group group, ConsumerGroupContext around) {
        this.group = group;
        this.around = around;
        this.records = new ConsumerRecords(group.id());
        this.membershipState = new MembershipState<>(group, subscriptions);
        this.membership = new Membership<>(group, membershipState, records, around.effects());
        this.planner = new TargetAssignmentBuilder(group, membershipState, membership, subscriptions, around);
    }

    // ---- components

    Group group() {
        return group;
    }

    MembershipState<ConsumerMemberMetadata, Partition> membershipState() {
        return membershipState;
    }

    Membership<ConsumerMemberMetadata, Partition> membership() {
        return membership;
    }

    Subscriptions subscriptions() {
        return subscriptions;
    }

    TargetAssignmentBuilder planner() {
        return planner;
    }

    ConsumerSettings settings() {
        return around.settingsOf(group.id());
    }

    String state() {
        return isDead ? "Dead" : membership.state();
    }

    @Override
    public ListGroupsResponse.ListedGroup listed() {
        return new ListGroupsResponse.ListedGroup()
                .groupId(group.id())
                .protocolType(ClassicGroup.CONSUMER)
                .groupState(state())
                .groupType("consumer");
    }

    @Override
    public long bytes() {
        return BYTES + membershipState.bytes() + subscriptions.bytes() + planner.bytes();
    }

    // ---- operations common to both protocols

    /// Returns the static member with this instance id, or else the member with this member id.
    Optional<Member<ConsumerMemberMetadata, Partition>> find(String memberId, @Nullable String instanceId) {
        return membershipState.staticMember(instanceId).or(() -> membershipState.member(memberId));
    }

    /// Checks that the group has capacity for a new member, or for changed metadata of an existing one.
    Optional<HeartbeatError> checkRoom(String memberId, ConsumerMemberMetadata details) {
        var known = find(memberId, details.instanceId());
        if (known.isPresent()
                && known.get().id().equals(memberId)
                && known.get().details().equals(details)) {
            return Optional.empty();
        }
        var maxSize = settings().maxSize();
        if (known.isEmpty() && membershipState.size() >= maxSize) {
            return HeartbeatError.of(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "The consumer group has reached its maximum capacity of %s members.".formatted(maxSize));
        }
        if (group.log().isFailing()) {
            group.log().retry();
            return HeartbeatError.of(ErrorCode.COORDINATOR_NOT_AVAILABLE, "The coordinator cannot write to its log.");
        }
        var growth = membershipState.bytes(memberId, details)
                - known.map(member -> membershipState.bytes(member.id(), member.details()))
                        .orElse(0L)
                + subscriptions.growth(details.topics())
                + planner.growth(details.topics())
                + (isInForce() ? 0 : bytes() - group.kind().bytes());
        if (around.groups().mayGrow(group, growth)) {
            return Optional.empty();
        }
        // A classic member's metadata can grow merely by rejoining, so its error must be retriable.
        return known.isPresent() && details.isClassic()
                ? HeartbeatError.of(ErrorCode.COORDINATOR_NOT_AVAILABLE, HeartbeatError.NO_MEMORY.message())
                : Optional.of(HeartbeatError.NO_MEMORY);
    }

    /// Returns false while this instance is only a draft for converting a group of another type.
    boolean isInForce() {
        return group.kind().equals(this);
    }

    /// Applies a member's metadata and reported assignment, and then updates the target and reconciles the member.
    Member<ConsumerMemberMetadata, Partition> advance(
            String memberId, ConsumerMemberMetadata details, ReportedAssignment<Partition> claim, long nowMs) {
        var before = find(memberId, details.instanceId()).map(Member::details).orElse(ConsumerMemberMetadata.BLANK);
        var namesake = membershipState.member(memberId).map(Member::details).orElse(ConsumerMemberMetadata.BLANK);
        var member = membership.put(memberId, details);
        planner.dropIfUnused(namesake.regex());
        planner.onChange(before, details, nowMs);
        var settings = settings();
        planner.plan(settings, nowMs);
        if (!isSettled(member)) {
            membership.reconcile(member, planner.targetOf(member), claim, nowMs);
        }
        membership.extendSession(member, sessionTimeoutMs(details, settings), nowMs);
        return member;
    }

    /// Whether the target assignment is current and the member has reached it.
    boolean isSettled(Member<ConsumerMemberMetadata, Partition> member) {
        return !membershipState.needsTarget() && member.progress().hasReached(membershipState.targetEpoch());
    }

    /// Removes members that have left or timed out.
    void remove(Collection<Member<ConsumerMemberMetadata, Partition>> members, long nowMs) {
        for (var member : members) {
            membership.remove(member);
            planner.dropIfUnused(member.details().regex());
        }
        planner.raiseEpoch(nowMs);
        if (isEmpty()) {
            // Offset retention counts from the timestamp of this empty target assignment.
            membership.setTargets(Map.of(), nowMs);
        }
    }

    void startDeadlines(long nowMs) {
        var settings = settings();
        membership.startDeadlines(details -> sessionTimeoutMs(details, settings), nowMs);
    }

    private static int sessionTimeoutMs(ConsumerMemberMetadata member, ConsumerSettings settings) {
        return member.classic() == null
                ? settings.sessionTimeoutMs()
                : member.classic().sessionTimeoutMs();
    }

    // ---- offsets

    @Override
    public ErrorCode admitCommit(OffsetCommitRequest request, boolean isTransactional, short version, long nowMs) {
        var epoch = request.generationIdOrMemberEpoch();
        var namesNoMember = epoch < 0 && request.memberId().isEmpty() && request.groupInstanceId() == null;
        if ((epoch < 0 && isEmpty()) || (namesNoMember && isTransactional)) {
            return ErrorCode.NONE;
        }
        var member = membershipState.member(request.memberId()).orElse(null);
        if (member == null) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        var knowsEpochs = version >= COMMIT_WITH_EPOCH && !member.details().isClassic();
        if (!knowsEpochs && !isTransactional && !member.details().isClassic()) {
            return ErrorCode.UNSUPPORTED_VERSION;
        }
        var progress = member.progress();
        if (epoch == progress.epoch() || (epoch < progress.epoch() && holdsAllSince(progress, request))) {
            return ErrorCode.NONE;
        }
        return knowsEpochs ? ErrorCode.STALE_MEMBER_EPOCH : ErrorCode.ILLEGAL_GENERATION;
    }

    /// Whether the member has held all the commit's partitions since its epoch, which may be stale (KIP-1251).
    private boolean holdsAllSince(CurrentAssignment<Partition> progress, OffsetCommitRequest request) {
        return request.topics().stream().allMatch(topic -> {
            var id = around.topics().named(topic.name()).map(Topic::id).orElse(Uuid.ZERO);
            return topic.partitions().stream()
                    .allMatch(one -> progress.holdsSince(
                            new Partition(id, one.partitionIndex()), request.generationIdOrMemberEpoch()));
        });
    }

    @Override
    public ErrorCode admitFetch(@Nullable String memberId, int memberEpoch) {
        var id = Objects.requireNonNullElse(memberId, "");
        if (id.isEmpty() && memberEpoch < 0) {
            return ErrorCode.NONE;
        }
        var member = membershipState.member(id).orElse(null);
        if (member == null) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        if (memberEpoch == member.progress().epoch()) {
            return ErrorCode.NONE;
        }
        return member.details().isClassic() ? ErrorCode.ILLEGAL_GENERATION : ErrorCode.STALE_MEMBER_EPOCH;
    }

    @Override
    public ErrorCode admitOffsetDelete() {
        return ErrorCode.NONE;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return subscriptions.includes(topic) || !subscriptions.areAllResolved();
    }

    @Override
    public boolean isAtWork() {
        return !isEmpty();
    }

    /// Starts offset retention when the last member has left, as in a classic group, or at a later commit.
    @Override
    public OptionalLong retentionBaseMs(long commitTimestampMs) {
        return OptionalLong.of(
                isEmpty() ? Math.max(commitTimestampMs, membershipState.assignedAtMs()) : commitTimestampMs);
    }

    // ---- deletion

    @Override
    public boolean isEmpty() {
        return membershipState.size() == 0;
    }

    @Override
    public boolean isAbandoned() {
        return isEmpty();
    }

    @Override
    public boolean isBlank() {
        return false;
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        var tombstones = new ArrayList<>(membership.tombstones());
        subscriptions.resolvedRegexes().forEach(regex -> tombstones.add(records.regexTombstone(regex)));
        tombstones.addAll(records.groupTombstones());
        return tombstones;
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
