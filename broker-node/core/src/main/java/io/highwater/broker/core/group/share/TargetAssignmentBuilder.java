package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.Member;
import io.highwater.broker.core.group.membership.Membership;
import io.highwater.broker.core.group.membership.MembershipState;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.Topic;
import io.highwater.broker.protocol.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Requests the initialization of a share group's partitions and computes its target assignment, during heartbeats.
final class TargetAssignmentBuilder {
    /// Heap bytes per partition in [StatePartitionMetadata], and again for each member that is assigned it.
    static final int PARTITION_BYTES = 100;

    private static final long OUTDATED = -1;

    private final Group group;
    private final MembershipState<Subscription, Partition> membershipState;
    private final Membership<Subscription, Partition> membership;
    private final StatePartitionMetadata register;
    private final ShareGroupContext around;
    private long topicsVersion = OUTDATED;

    TargetAssignmentBuilder(
            Group group,
            MembershipState<Subscription, Partition> membershipState,
            Membership<Subscription, Partition> membership,
            StatePartitionMetadata register,
            ShareGroupContext around) {
        this.group = group;
        this.membershipState = membershipState;
        this.membership = membership;
        this.register = register;
        this.around = around;
    }

    /// Bumps the group epoch after a change to the members, their subscriptions or the group's offsets.
    void raiseEpoch() {
        topicsVersion = OUTDATED;
        membership.raiseEpoch(hash());
    }

    void plan(int intervalMs, long nowMs) {
        if (topicsVersion != around.topics().version() && !register.isBusy()) {
            if (hash() != membershipState.metadataHash()) {
                raiseEpoch();
            }
            topicsVersion = around.topics().version();
            dropObsolete();
            initializeMissing();
        }
        if (membershipState.needsTarget()
                && (membershipState.unitCount() == 0 || membership.isTargetDue(intervalMs, nowMs))) {
            var targets = new LinkedHashMap<String, SortedSet<Partition>>();
            subscriptionGroups()
                    .forEach((topics, members) ->
                            targets.putAll(SimpleAssignor.assign(assignable(named(topics)), members)));
            membership.setTargets(targets, nowMs);
        }
    }

    void dropObsolete() {
        var obsolete = register.obsolete();
        if (!obsolete.isEmpty() && !register.isBusy()) {
            change(Map.of(), obsolete);
        }
    }

    private void initializeMissing() {
        var missing = register.missing(subscribed());
        if (missing.isEmpty() || register.isBusy()) {
            return;
        }
        if (around.groups().mayGrow(group, (1L + subscriptionGroups().size()) * PARTITION_BYTES * missing.size())) {
            change(missing, List.of());
        } else {
            topicsVersion = OUTDATED;
        }
    }

    /// Starts a state change. The next heartbeat checks the topics again, and so retries a failed change.
    private void change(Map<Partition, Long> startOffsets, List<Partition> deletions) {
        register.change(new StateChange(group.id(), membershipState.epoch(), startOffsets, deletions), error -> {
            topicsVersion = OUTDATED;
            // An earlier group with the same id has left state behind.
            if (error == ErrorCode.FENCED_STATE_EPOCH) {
                raiseEpoch();
            }
        });
    }

    /// Returns a member's target. Topics that it has unsubscribed from are excluded even before the next is due.
    Set<Partition> targetOf(Member<Subscription, Partition> member) {
        var wanted = named(member.details().topics()).map(Topic::id).collect(Collectors.toSet());
        return membershipState.target(member.id()).stream()
                .filter(partition -> wanted.contains(partition.topicId()))
                .collect(Collectors.toSet());
    }

    /// Returns the maximum number of bytes by which a subscription to these topics grows the group.
    long growth(List<String> topics) {
        return subscriptionGroups().containsKey(topics)
                ? 0
                : 2L
                        * PARTITION_BYTES
                        * named(topics).mapToLong(Topic::partitionCount).sum();
    }

    /// Returns the members and their previous target assignments, grouped by subscription.
    private Map<List<String>, Map<String, Set<Partition>>> subscriptionGroups() {
        var subscriptionGroups = new LinkedHashMap<List<String>, Map<String, Set<Partition>>>();
        for (var member : membershipState.members()) {
            subscriptionGroups
                    .computeIfAbsent(member.details().topics(), _ -> new LinkedHashMap<>())
                    .put(member.id(), membershipState.target(member.id()));
        }
        return subscriptionGroups;
    }

    /// Returns a hash of the assignable partitions.
    private long hash() {
        return assignable(subscribed()).stream()
                .mapToLong(partition ->
                        partition.topicId().msb() + partition.topicId().lsb() + partition.index())
                .reduce(0, (hash, next) -> 31 * hash + next);
    }

    private List<Partition> assignable(Stream<Topic> topics) {
        return topics.flatMap(StatePartitionMetadata::partitionsOf)
                .filter(register::isInitialized)
                .toList();
    }

    private Stream<Topic> subscribed() {
        return named(subscriptionGroups().keySet().stream()
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList());
    }

    private Stream<Topic> named(List<String> names) {
        return names.stream().flatMap(name -> around.topics().named(name).stream());
    }
}
