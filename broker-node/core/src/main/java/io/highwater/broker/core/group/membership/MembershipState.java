package io.highwater.broker.core.group.membership;

import io.highwater.broker.core.group.state.Group;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// The members, epochs and target assignment of a group, as stored in its records. The mutators neither write records
/// nor validate, so records can be replayed in any order. After compaction, for example, a partition can temporarily
/// appear to have two owners.
public final class MembershipState<D extends MemberMetadata, U extends Comparable<U>> {
    /// Heap overhead of a member and its timer in bytes, excluding its metadata and strings.
    private static final int MEMBER_BYTES = 700;

    /// The epoch of a new group. It is above 0, which as a member epoch means a join.
    private static final int FIRST_EPOCH = 1;

    private final Group group;
    private final MemberAggregator<D> aggregator;
    private final Map<String, Member<D, U>> members = new LinkedHashMap<>();
    private final Map<String, Member<D, U>> staticMembers = new HashMap<>();
    private final Map<String, SortedSet<U>> targets = new LinkedHashMap<>();
    private final Map<U, Integer> holders = new HashMap<>();
    private int epoch = FIRST_EPOCH;
    private long metadataHash;
    private int targetEpoch = FIRST_EPOCH;
    private long assignedAtMs;
    private long bytes;
    private long targetSize;

    public MembershipState(Group group, MemberAggregator<D> aggregator) {
        this.group = group;
        this.aggregator = aggregator;
    }

    // ---- epochs

    /// Returns the group epoch, which increases with every change that requires a new target assignment.
    public int epoch() {
        return epoch;
    }

    /// Returns the hash of the topic metadata at the group epoch.
    public long metadataHash() {
        return metadataHash;
    }

    public void setEpoch(int newEpoch, long newMetadataHash) {
        epoch = newEpoch;
        metadataHash = newMetadataHash;
    }

    /// Returns the group epoch for which the target assignment was computed.
    public int targetEpoch() {
        return targetEpoch;
    }

    /// Returns the wall-clock time at which the target was computed or the last member left; 0 if unknown.
    public long assignedAtMs() {
        return assignedAtMs;
    }

    public void setTargetEpoch(int newEpoch, long atMs) {
        targetEpoch = newEpoch;
        assignedAtMs = atMs;
    }

    /// Whether the target assignment is older than the group epoch.
    public boolean needsTarget() {
        return epoch > targetEpoch;
    }

    // ---- members

    /// Returns the members in the order in which they joined.
    public Collection<Member<D, U>> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    public int size() {
        return members.size();
    }

    public Optional<Member<D, U>> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    public Optional<Member<D, U>> staticMember(@Nullable String instanceId) {
        return instanceId == null ? Optional.empty() : Optional.ofNullable(staticMembers.get(instanceId));
    }

    /// Adds a member, or replaces its metadata.
    public Member<D, U> put(String memberId, D details) {
        var member = members.get(memberId);
        if (member == null) {
            member = new Member<>(memberId, details);
            members.put(memberId, member);
        } else {
            count(member, -1);
            member.details = details;
        }
        count(member, 1);
        return member;
    }

    /// Removes a member and its current assignment, but not its target assignment.
    public void remove(Member<D, U> member) {
        setProgress(member, CurrentAssignment.none());
        members.remove(member.id());
        count(member, -1);
    }

    private void count(Member<D, U> member, int count) {
        var instanceId = member.details.instanceId();
        if (instanceId != null && count > 0) {
            staticMembers.put(instanceId, member);
        } else if (instanceId != null) {
            staticMembers.remove(instanceId, member);
        }
        aggregator.count(member.details, count);
        bytes += count * bytes(member.id(), member.details);
        group.changed();
    }

    // ---- assignments

    public void setProgress(Member<D, U> member, CurrentAssignment<U> progress) {
        member.progress
                .held()
                .forEach(unit -> holders.computeIfPresent(unit, (_, count) -> count == 1 ? null : count - 1));
        member.progress = progress;
        progress.held().forEach(unit -> holders.merge(unit, 1, Integer::sum));
        group.changed();
    }

    public boolean isFree(U unit) {
        return !holders.containsKey(unit);
    }

    /// Returns a member's target assignment, or an empty set if it has none.
    public SortedSet<U> target(String memberId) {
        return targets.getOrDefault(memberId, Collections.emptySortedSet());
    }

    /// Returns the target assignments by member id. A member that joined after the last computation has none.
    public Map<String, SortedSet<U>> targets() {
        return Collections.unmodifiableMap(targets);
    }

    /// @param target null removes the member's target assignment
    public void setTarget(String memberId, @Nullable SortedSet<U> target) {
        targetSize += (target == null ? 0 : target.size()) - target(memberId).size();
        if (target == null) {
            targets.remove(memberId);
        } else {
            targets.put(memberId, new FrozenSet<>(target));
        }
        group.changed();
    }

    // ---- memory

    /// Returns the number of held units or of units in the target assignment, whichever is larger.
    public long unitCount() {
        return Math.max(targetSize, holders.size());
    }

    /// Estimates the members' heap usage in bytes, excluding their units.
    public long bytes() {
        return bytes;
    }

    /// Returns one member's share of [#bytes]. Each of its three records repeats both ids, and all may be in one
    /// batch.
    public long bytes(String memberId, D details) {
        return MEMBER_BYTES + 8L * memberId.length() + 6L * group.id().length() + details.bytes();
    }
}
