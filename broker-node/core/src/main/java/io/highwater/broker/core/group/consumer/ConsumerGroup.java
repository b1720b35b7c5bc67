package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.classic.ClassicGroup;
import io.highwater.broker.core.group.membership.Claim;
import io.highwater.broker.core.group.membership.Member;
import io.highwater.broker.core.group.membership.Membership;
import io.highwater.broker.core.group.membership.Progress;
import io.highwater.broker.core.group.membership.Refusal;
import io.highwater.broker.core.group.membership.Roster;
import io.highwater.broker.core.group.state.Entry;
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

/// The members of a consumer group: a [Membership] whose units are partitions, with the rules for their offsets.
///
/// Map of the file: its parts; what members of both protocols do; offsets; the end.
public final class ConsumerGroup implements GroupKind {
    /// What its parts take on the heap while they are empty.
    private static final int BYTES = 900;

    /// From this version on OffsetCommit knows member epochs.
    private static final short COMMIT_WITH_EPOCH = 9;

    private final Group group;
    private final Surroundings around;
    private final Subscriptions subscriptions = new Subscriptions();
    private final ConsumerRecords records;
    private final Roster<Subscriber, Partition> roster;
    private final Membership<Subscriber, Partition> membership;
    private final Planner planner;
    private boolean isDead;

    ConsumerGroup(Group group, Surroundings around) {
        this.group = group;
        this.around = around;
        this.records = new ConsumerRecords(group.id());
        this.roster = new Roster<>(group, subscriptions);
        this.membership = new Membership<>(group, roster, records, around.effects());
        this.planner = new Planner(group, roster, membership, subscriptions, around);
    }

    // ---- its parts

    Group group() {
        return group;
    }

    Roster<Subscriber, Partition> roster() {
        return roster;
    }

    Membership<Subscriber, Partition> membership() {
        return membership;
    }

    Subscriptions subscriptions() {
        return subscriptions;
    }

    Planner planner() {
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
        return BYTES + roster.bytes() + subscriptions.bytes() + planner.bytes();
    }

    // ---- what members of both protocols do

    /// The member with this identity, or the static one whose place it would take.
    Optional<Member<Subscriber, Partition>> find(String memberId, @Nullable String instanceId) {
        return roster.staticMember(instanceId).or(() -> roster.member(memberId));
    }

    /// Whether there is room for a new member, or for other details of a known one.
    Optional<Refusal> checkRoom(String memberId, Subscriber details) {
        var known = find(memberId, details.instanceId());
        if (known.isPresent()
                && known.get().id().equals(memberId)
                && known.get().details().equals(details)) {
            return Optional.empty();
        }
        var maxSize = settings().maxSize();
        if (known.isEmpty() && roster.size() >= maxSize) {
            return Refusal.of(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "The consumer group has reached its maximum capacity of %s members.".formatted(maxSize));
        }
        if (group.log().isFailing()) {
            group.log().retry();
            return Refusal.of(ErrorCode.COORDINATOR_NOT_AVAILABLE, "The coordinator cannot write to its log.");
        }
        var growth = roster.bytes(memberId, details)
                - known.map(member -> roster.bytes(member.id(), member.details()))
                        .orElse(0L)
                + subscriptions.growth(details.topics())
                + planner.growth(details.topics())
                + (isInForce() ? 0 : bytes() - group.kind().bytes());
        if (around.groups().mayGrow(group, growth)) {
            return Optional.empty();
        }
        // A classic member grows by merely joining again, which must not end it.
        return known.isPresent() && details.isClassic()
                ? Refusal.of(ErrorCode.COORDINATOR_NOT_AVAILABLE, Refusal.NO_MEMORY.message())
                : Optional.of(Refusal.NO_MEMORY);
    }

    /// False while it is only a draft of what a group of another kind would become.
    boolean isInForce() {
        return group.kind().equals(this);
    }

    /// Takes a member's details and claim, and brings the group and the member as far as they can get.
    Member<Subscriber, Partition> advance(String memberId, Subscriber details, Claim<Partition> claim, long nowMs) {
        var before = find(memberId, details.instanceId()).map(Member::details).orElse(Subscriber.BLANK);
        var namesake = roster.member(memberId).map(Member::details).orElse(Subscriber.BLANK);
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

    /// Whether nothing is about to change for a member.
    boolean isSettled(Member<Subscriber, Partition> member) {
        return !roster.needsTarget() && member.progress().hasReached(roster.targetEpoch());
    }

    /// Members have left or timed out.
    void remove(Collection<Member<Subscriber, Partition>> members, long nowMs) {
        for (var member : members) {
            membership.remove(member);
            planner.dropIfUnused(member.details().regex());
        }
        planner.raiseEpoch(nowMs);
        if (isEmpty()) {
            // The retention of the offsets is counted from the time of this target.
            membership.setTargets(Map.of(), nowMs);
        }
    }

    void startDeadlines(long nowMs) {
        var settings = settings();
        membership.startDeadlines(details -> sessionTimeoutMs(details, settings), nowMs);
    }

    private static int sessionTimeoutMs(Subscriber member, ConsumerSettings settings) {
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
        var member = roster.member(request.memberId()).orElse(null);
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

    /// A commit that a heartbeat has overtaken is good for the partitions that have not changed hands (KIP-1251).
    private boolean holdsAllSince(Progress<Partition> progress, OffsetCommitRequest request) {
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
        var member = roster.member(id).orElse(null);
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

    /// As in a classic group, offsets outlive the last member by the retention time.
    @Override
    public OptionalLong retentionBaseMs(long commitTimestampMs) {
        return OptionalLong.of(isEmpty() ? Math.max(commitTimestampMs, roster.assignedAtMs()) : commitTimestampMs);
    }

    // ---- the end

    @Override
    public boolean isEmpty() {
        return roster.size() == 0;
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
    public List<Entry> tombstones() {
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
