package io.highwater.broker.core.group.classic;

import io.highwater.broker.core.InvariantViolation;
import io.highwater.broker.core.group.classic.ClassicGroupState.Dead;
import io.highwater.broker.core.group.classic.ClassicGroupState.Empty;
import io.highwater.broker.core.group.classic.ClassicGroupState.PreparingRebalance;
import io.highwater.broker.core.group.classic.ClassicGroupState.Stable;
import io.highwater.broker.core.group.state.CoordinatorRecord;
import io.highwater.broker.core.group.state.Deadline;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.GroupKind;
import io.highwater.broker.core.group.state.GroupLog;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.highwater.broker.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import io.highwater.broker.protocol.message.ListGroupsResponse;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The members and the generation of a classic group. This class holds the state and the queries on it; [Rebalance] and
/// the request handlers decide on the transitions.
///
/// Sections: memory; identity and state; joining and leaving members; static members; the join phase; protocols; the
/// next generation; member validation; offsets; deletion.
public final class ClassicGroup implements GroupKind {
    /// The protocol type of consumers, whose subscriptions the coordinator can parse.
    public static final String CONSUMER = "consumer";

    private final Group group;
    private final Effects effects;
    private final Map<String, ClassicMember> members = new LinkedHashMap<>();
    private final Map<String, String> staticMembers = new LinkedHashMap<>();
    private final Set<String> pendingJoins = new LinkedHashSet<>();
    private final Set<String> pendingSyncs = new LinkedHashSet<>();
    private ClassicGroupState state = new Empty();
    private long stateSinceMs;
    private int generation;
    private @Nullable String protocolType;
    private @Nullable String protocol;
    private @Nullable String leader;
    private @Nullable Set<String> subscribedTopics;

    /// The cached heap size of the members; negative when it must be recomputed.
    private long membersBytes;

    /// Creates an empty group.
    public ClassicGroup(Group group, Effects effects, long nowMs) {
        this.group = group;
        this.effects = effects;
        this.stateSinceMs = nowMs == Groups.UNKNOWN_TIME ? nowMs : effects.timestampMs(nowMs);
    }

    // ---- memory

    @Override
    public long bytes() {
        if (membersBytes < 0) {
            membersBytes =
                    members.values().stream().mapToLong(ClassicMember::bytes).sum()
                            + pendingJoins.stream()
                                    .mapToLong(ClassicMember::pendingBytes)
                                    .sum()
                            + (protocolType == null ? 0 : 2L * protocolType.length());
        }
        return membersBytes;
    }

    /// Invalidates the cached size after members have joined, left or changed their metadata.
    void membersChanged() {
        membersBytes = -1;
        group.changed();
    }

    // ---- identity and state

    String id() {
        return group.id();
    }

    /// Returns the state that is common to all group types.
    Group group() {
        return group;
    }

    GroupLog log() {
        return group.log();
    }

    ClassicGroupState state() {
        return state;
    }

    /// Returns the wall-clock time of the last state change, or -1 if it was not recorded.
    long stateSinceMs() {
        return stateSinceMs;
    }

    void become(ClassicGroupState newState, long nowMs) {
        membersChanged();
        state = newState;
        stateSinceMs = effects.timestampMs(nowMs);
    }

    /// Replaces the data of the current state, without a state transition.
    void amend(ClassicGroupState sameState) {
        state = sameState;
    }

    public int generation() {
        return generation;
    }

    Optional<String> protocolType() {
        return Optional.ofNullable(protocolType);
    }

    Optional<String> protocol() {
        return Optional.ofNullable(protocol);
    }

    Optional<String> leader() {
        return Optional.ofNullable(leader);
    }

    boolean isLeader(String memberId) {
        return memberId.equals(leader);
    }

    @Override
    public boolean isEmpty() {
        return state instanceof Empty;
    }

    @Override
    public boolean isDead() {
        return state instanceof Dead;
    }

    @Override
    public ListGroupsResponse.ListedGroup listed() {
        return new ListGroupsResponse.ListedGroup()
                .groupId(id())
                .protocolType(protocolType().orElse(""))
                .groupState(state.displayName())
                .groupType("classic");
    }

    // ---- joining and leaving members

    public Collection<ClassicMember> members() {
        return members.values();
    }

    Optional<ClassicMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    boolean hasMember(String memberId) {
        return members.containsKey(memberId);
    }

    boolean hasMembers() {
        return !members.isEmpty();
    }

    void add(ClassicMember member, String memberProtocolType) {
        if (members.isEmpty()) {
            protocolType = memberProtocolType;
        }
        if (member.instanceId() != null && staticMembers.putIfAbsent(member.instanceId(), member.id()) != null) {
            throw new InvariantViolation("group " + id() + " already has the static member " + member.instanceId());
        }
        if (leader == null) {
            leader = member.id();
        }
        membersChanged();
        members.put(member.id(), member);
        pendingJoins.remove(member.id());
    }

    /// Removes a member or a pending member. If it was the leader, another member becomes the leader.
    void remove(String memberId) {
        membersChanged();
        var removed = members.remove(memberId);
        if (removed != null && removed.instanceId() != null) {
            staticMembers.remove(removed.instanceId());
        }
        if (isLeader(memberId)) {
            leader = members.keySet().stream().findFirst().orElse(null);
        }
        pendingJoins.remove(memberId);
        pendingSyncs.remove(memberId);
    }

    /// Returns the size of the protocol metadata of all other members, in bytes.
    long metadataSizeWithout(String memberId) {
        return members.values().stream()
                .filter(member -> !member.id().equals(memberId))
                .mapToLong(member -> ClassicMember.metadataSize(member.protocols()))
                .sum();
    }

    /// Returns the longest rebalance timeout of any member.
    int rebalanceTimeoutMs() {
        return members.values().stream()
                .mapToInt(ClassicMember::rebalanceTimeoutMs)
                .max()
                .orElse(0);
    }

    // ---- static members

    Optional<String> staticMember(@Nullable String instanceId) {
        return instanceId == null ? Optional.empty() : Optional.ofNullable(staticMembers.get(instanceId));
    }

    /// Gives a static member its new member id. It keeps its membership, assignment and leadership.
    ClassicMember replaceStaticMember(String instanceId, String oldId, String newId) {
        var old = members.remove(oldId);
        if (old == null) {
            throw new InvariantViolation("group " + id() + " has no member " + oldId + " to replace");
        }
        var renamed = old.renamed(newId);
        membersChanged();
        members.put(newId, renamed);
        staticMembers.put(instanceId, newId);
        if (isLeader(oldId)) {
            leader = newId;
        }
        if (pendingSyncs.remove(oldId)) {
            pendingSyncs.add(newId);
        }
        return renamed;
    }

    // ---- the join phase

    boolean isPending(String memberId) {
        return pendingJoins.contains(memberId);
    }

    void addPending(String memberId) {
        membersChanged();
        pendingJoins.add(memberId);
    }

    Collection<String> pendingMembers() {
        return pendingJoins;
    }

    long awaitingJoinCount() {
        return members.values().stream().filter(ClassicMember::isAwaitingJoin).count();
    }

    boolean everybodyJoined() {
        return pendingJoins.isEmpty() && members.values().stream().allMatch(ClassicMember::isAwaitingJoin);
    }

    List<ClassicMember> absentDynamicMembers() {
        return members.values().stream()
                .filter(member -> !member.isAwaitingJoin() && !member.isStatic())
                .toList();
    }

    /// Ensures that the leader is a member that has rejoined. Returns false if none has.
    boolean electJoinedLeader() {
        if (leader != null && member(leader).map(ClassicMember::isAwaitingJoin).orElse(false)) {
            return true;
        }
        var joined =
                members.values().stream().filter(ClassicMember::isAwaitingJoin).findFirst();
        joined.ifPresent(member -> leader = member.id());
        return joined.isPresent();
    }

    // ---- members that have not fetched their assignment

    Collection<String> pendingSyncs() {
        return pendingSyncs;
    }

    void addPendingSync(String memberId) {
        pendingSyncs.add(memberId);
    }

    // ---- protocols

    /// Whether a client can join: its protocol type is the group's, and all members support one of its protocols.
    boolean supports(String memberProtocolType, List<JoinGroupRequestProtocol> protocols) {
        if (isEmpty()) {
            return !memberProtocolType.isEmpty() && !protocols.isEmpty();
        }
        return memberProtocolType.equals(protocolType)
                && protocols.stream().map(JoinGroupRequestProtocol::name).anyMatch(this::isSupportedByAll);
    }

    private boolean isSupportedByAll(String name) {
        return members.values().stream().allMatch(member -> member.supports(name));
    }

    /// Selects the protocol with the most votes among those that all members support. A tie goes to the one that
    /// was voted for first, in the members' join order.
    String selectProtocol() {
        var candidates = members.values().stream()
                .flatMap(member -> member.protocols().stream())
                .map(JoinGroupRequestProtocol::name)
                .distinct()
                .filter(this::isSupportedByAll)
                .collect(Collectors.toSet());
        var votes = new LinkedHashMap<String, Integer>();
        for (var member : members.values()) {
            var vote = member.vote(candidates)
                    .orElseThrow(() -> new InvariantViolation(
                            "member " + member.id() + " of group " + id() + " shares no protocol with the others"));
            votes.merge(vote, 1, Integer::sum);
        }
        return mostVotes(votes);
    }

    private String mostVotes(Map<String, Integer> votes) {
        var best = "";
        var most = 0;
        for (var vote : votes.entrySet()) {
            if (vote.getValue() > most) {
                best = vote.getKey();
                most = vote.getValue();
            }
        }
        return best;
    }

    public boolean isConsumerGroup() {
        return CONSUMER.equals(protocolType);
    }

    /// Treats a group of consumers with an unparsable subscription as subscribed to every topic.
    @Override
    public boolean isSubscribedTo(String topic) {
        return subscribedTopics == null ? isConsumerGroup() : subscribedTopics.contains(topic);
    }

    private @Nullable Set<String> readSubscriptions() {
        if (!isConsumerGroup()) {
            return null;
        }
        var topics = new HashSet<String>();
        for (var member : members.values()) {
            var memberTopics =
                    protocol == null ? Optional.<Set<String>>empty() : Subscription.topics(member.metadata(protocol));
            if (memberTopics.isEmpty()) {
                return null;
            }
            topics.addAll(memberTopics.get());
        }
        return topics;
    }

    // ---- the next generation

    /// Starts the next generation from the current members.
    void beginGeneration(long nowMs) {
        generation++;
        pendingSyncs.clear();
        protocol = members.isEmpty() ? null : selectProtocol();
        subscribedTopics = readSubscriptions();
        become(members.isEmpty() ? new Empty() : new ClassicGroupState.CompletingRebalance(false), nowMs);
    }

    /// Restores the group-level fields from a log record.
    void restore(
            int recordedGeneration,
            @Nullable String recordedProtocolType,
            @Nullable String recordedProtocol,
            @Nullable String recordedLeader,
            long recordedSinceMs) {
        generation = recordedGeneration;
        protocolType = recordedProtocolType;
        protocol = recordedProtocol;
        leader = recordedLeader;
        stateSinceMs = recordedSinceMs;
    }

    /// Completes loading, after all members have been restored from the group's record.
    void restored() {
        state = members.isEmpty() ? new Empty() : new Stable();
        subscribedTopics = readSubscriptions();
    }

    /// Returns the members with their metadata, for the leader's JoinGroup response.
    List<JoinGroupResponseMember> memberMetadata() {
        return members.values().stream()
                .map(member -> new JoinGroupResponseMember()
                        .memberId(member.id())
                        .groupInstanceId(member.instanceId())
                        .metadata(metadataOf(member)))
                .collect(Collectors.toList());
    }

    byte[] metadataOf(ClassicMember member) {
        return protocol == null ? ClassicMember.NO_ASSIGNMENT : member.metadata(protocol);
    }

    Map<String, byte[]> assignments() {
        var assignments = new HashMap<String, byte[]>();
        members.values().forEach(member -> assignments.put(member.id(), member.assignment()));
        return assignments;
    }

    // ---- member validation

    /// Validates a member's identity. A static member is identified by its instance id; a client that sends it with
    /// another member id is fenced.
    ErrorCode check(String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            var current = staticMembers.get(instanceId);
            if (current == null) {
                return ErrorCode.UNKNOWN_MEMBER_ID;
            }
            if (!current.equals(memberId)) {
                return ErrorCode.FENCED_INSTANCE_ID;
            }
        }
        return hasMember(memberId) ? ErrorCode.NONE : ErrorCode.UNKNOWN_MEMBER_ID;
    }

    boolean isPreparing() {
        return state instanceof PreparingRebalance;
    }

    void extendSession(ClassicMember member, long nowMs) {
        effects.schedule(Deadline.session(id(), member.id()), nowMs + member.sessionTimeoutMs());
    }

    // ---- offsets

    @Override
    public ErrorCode admitCommit(OffsetCommitRequest request, boolean isTransactional, short version, long nowMs) {
        var isSimple = request.generationIdOrMemberEpoch() < 0;
        if (isSimple && isEmpty()) {
            return ErrorCode.NONE;
        }
        if (isSimple && request.memberId().isEmpty() && request.groupInstanceId() == null) {
            // Only members may commit for a non-empty group, but producers before KIP-447 cannot name a member.
            return isTransactional ? ErrorCode.NONE : ErrorCode.UNKNOWN_MEMBER_ID;
        }
        var error = checkCommitter(request, isTransactional);
        if (error == ErrorCode.NONE && !isTransactional) {
            member(request.memberId()).ifPresent(member -> extendSession(member, nowMs));
        }
        return error;
    }

    private ErrorCode checkCommitter(OffsetCommitRequest request, boolean isTransactional) {
        var error = check(request.memberId(), request.groupInstanceId());
        if (error != ErrorCode.NONE) {
            return error;
        }
        if (request.generationIdOrMemberEpoch() != generation) {
            return ErrorCode.ILLEGAL_GENERATION;
        }
        // Members may commit during the join phase, but not while a new generation awaits its assignment. A transaction
        // may, because the partition's next owner waits for it to end.
        return state instanceof ClassicGroupState.CompletingRebalance && !isTransactional
                ? ErrorCode.REBALANCE_IN_PROGRESS
                : ErrorCode.NONE;
    }

    @Override
    public ErrorCode admitFetch(@Nullable String memberId, int memberEpoch) {
        return ErrorCode.NONE;
    }

    @Override
    public ErrorCode admitOffsetDelete() {
        return isEmpty() || isConsumerGroup() ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP;
    }

    @Override
    public boolean isAtWork() {
        return state instanceof Stable;
    }

    /// Returns when an offset's retention starts. For an empty group, that is the later of the commit and the last
    /// member's departure. For simple consumers, and for topics that an active group does not read, it is the
    /// commit.
    @Override
    public OptionalLong retentionBaseMs(long commitTimestampMs) {
        if (protocolType == null) {
            return OptionalLong.of(commitTimestampMs);
        }
        if (isEmpty()) {
            return OptionalLong.of(Math.max(commitTimestampMs, stateSinceMs));
        }
        return subscribedTopics != null && isAtWork() ? OptionalLong.of(commitTimestampMs) : OptionalLong.empty();
    }

    // ---- deletion

    @Override
    public boolean isAbandoned() {
        return isEmpty() && pendingJoins.isEmpty();
    }

    @Override
    public boolean isBlank() {
        return isAbandoned() && generation == 0;
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        return List.of(ClassicRecords.tombstone(id()));
    }

    @Override
    public void doom() {
        for (var pending : List.copyOf(pendingJoins)) {
            remove(pending);
            effects.cancel(Deadline.session(id(), pending));
        }
        // Keep the state's timestamp: if the deletion fails, the empty group's retention counts from it.
        amend(new Dead());
    }

    @Override
    public void revive() {
        amend(new Empty());
    }
}
