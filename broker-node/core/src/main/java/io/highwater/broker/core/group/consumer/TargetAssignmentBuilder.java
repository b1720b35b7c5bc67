package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.assignor.SubscriptionGroup;
import io.highwater.broker.core.group.membership.Member;
import io.highwater.broker.core.group.membership.Membership;
import io.highwater.broker.core.group.membership.MembershipState;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.Topic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides when a consumer group needs a new group epoch and target assignment, and computes the assignment. This runs
/// only during heartbeats, so an idle group causes no other work.
final class TargetAssignmentBuilder {
    /// Heap bytes per partition: in the target assignment, in its member's assignment and in the set of held ones.
    private static final int PARTITION_BYTES = 100;

    /// Heap overhead of a subscribed topic in bytes, excluding its partitions.
    private static final int TOPIC_BYTES = 70;

    /// How long the target assignment waits for an unresolved regex, so that partitions do not move briefly.
    private static final long REGEX_TIMEOUT_MS = 1_000;

    /// How long the target assignment waits for the unresolved regex of a member that has partitions to lose.
    private static final long ASSIGNED_REGEX_TIMEOUT_MS = 30_000;

    /// The retry interval of a group that had no memory for more topics.
    private static final long CRAMPED_RETRY_MS = 10_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final Group group;
    private final MembershipState<ConsumerMemberMetadata, Partition> membershipState;
    private final Membership<ConsumerMemberMetadata, Partition> membership;
    private final Subscriptions subscriptions;
    private final ConsumerRecords records;
    private final ConsumerGroupContext around;
    private SubscribedTopics topics = SubscribedTopics.NONE;
    private long partitionCount;
    private long topicsVersion = Subscriptions.OUTDATED;
    private long lookAgainMs = NEVER;
    private long patientSinceMs = NEVER;

    TargetAssignmentBuilder(
            Group group,
            MembershipState<ConsumerMemberMetadata, Partition> membershipState,
            Membership<ConsumerMemberMetadata, Partition> membership,
            Subscriptions subscriptions,
            ConsumerGroupContext around) {
        this.group = group;
        this.membershipState = membershipState;
        this.membership = membership;
        this.subscriptions = subscriptions;
        this.records = new ConsumerRecords(group.id());
        this.around = around;
    }

    // ---- the epoch

    /// Bumps the group epoch if a new or changed member requires a new target assignment.
    void onChange(ConsumerMemberMetadata before, ConsumerMemberMetadata after, long nowMs) {
        var hasOtherRegex = !before.regex().equals(after.regex());
        if (hasOtherRegex) {
            dropIfUnused(before.regex());
        }
        // A new regex bumps the epoch only once it is resolved.
        if (!before.topics().equals(after.topics())
                || (hasOtherRegex && subscriptions.isResolved(after.regex()))
                || (!before.equals(ConsumerMemberMetadata.BLANK)
                        && !Objects.equals(before.assignor(), after.assignor()))) {
            raiseEpoch(nowMs);
        }
    }

    void raiseEpoch(long nowMs) {
        lookAtTopics(nowMs);
        membership.raiseEpoch(topics.hash());
    }

    private void lookAtTopics(long nowMs) {
        topicsVersion = around.topics().version();
        var before = topics;
        topics = SubscribedTopics.of(subscriptions.topics(), around.topics());
        lookAgainMs = NEVER;
        if (!around.groups()
                .mayGrow(
                        group,
                        PARTITION_BYTES * (topics.partitionCount() - countedPartitions())
                                + group.offsets().growthToReserve(topics.partitionCount()))) {
            topics = topics.upTo(Stream.concat(
                    before.lastPartitions(),
                    membershipState.targets().values().stream().flatMap(Set::stream)));
            lookAgainMs = nowMs + CRAMPED_RETRY_MS;
        }
        partitionCount = topics.partitionCount();
        group.offsets().reserve(partitionCount);
        group.changed();
    }

    // ---- the target

    /// Picks up changes to the topic metadata, and computes the target assignment if one is needed and due.
    void plan(ConsumerSettings settings, long nowMs) {
        if (topicsVersion != around.topics().version() || nowMs >= lookAgainMs) {
            lookAtTopics(nowMs);
            if (topics.hash() != membershipState.metadataHash()) {
                membership.raiseEpoch(topics.hash());
            }
        }
        if (membershipState.needsTarget()
                && membership.isTargetDue(settings.assignmentIntervalMs(), nowMs)
                && !waitsForRegexes(nowMs)) {
            membership.setTargets(subscriptions.assignor(settings.assignors()).assign(subscriptionGroups()), nowMs);
            patientSinceMs = NEVER;
        }
    }

    private boolean waitsForRegexes(long nowMs) {
        patientSinceMs = Math.min(patientSinceMs, nowMs);
        var waitedMs = nowMs - patientSinceMs;
        return !subscriptions.areAllResolved()
                && membershipState.members().stream()
                        .filter(member ->
                                !subscriptions.isResolved(member.details().regex()))
                        .anyMatch(member -> waitedMs
                                < (member.progress().assigned().isEmpty()
                                        ? REGEX_TIMEOUT_MS
                                        : ASSIGNED_REGEX_TIMEOUT_MS));
    }

    private List<SubscriptionGroup> subscriptionGroups() {
        record SubscriptionKey(List<String> names, String regex) {}
        var subscriptionGroups = new LinkedHashMap<SubscriptionKey, SubscriptionGroup>();
        for (var member : membershipState.members()) {
            var details = member.details();
            subscriptionGroups
                    .computeIfAbsent(
                            new SubscriptionKey(details.topics(), details.regex()),
                            subscriptionKey_ -> new SubscriptionGroup(
                                    () -> topicsOf(details).iterator(), new ArrayList<>()))
                    .members()
                    .add(new SubscriptionGroup.Candidate(
                            member.id(), details.instanceId(), membershipState.target(member.id())));
        }
        return List.copyOf(subscriptionGroups.values());
    }

    /// Returns a member's target. Topics that it has unsubscribed from are excluded even before the next is due.
    Set<Partition> targetOf(Member<ConsumerMemberMetadata, Partition> member) {
        var target = membershipState.target(member.id());
        if (!membershipState.needsTarget()
                || !subscriptions.isResolved(member.details().regex())) {
            return target;
        }
        var wanted = topicsOf(member.details()).map(Topic::id).collect(Collectors.toSet());
        return target.stream()
                .filter(partition -> wanted.contains(partition.topicId()))
                .collect(Collectors.toSet());
    }

    private Stream<Topic> topicsOf(ConsumerMemberMetadata member) {
        return topics.named(Stream.concat(member.topics().stream(), subscriptions.topicsOf(member.regex()).stream()));
    }

    // ---- regular expressions

    /// Whether the host should resolve the regex to topics.
    boolean needsResolving(String regex, long nowMs) {
        return !regex.isEmpty()
                && subscriptions
                        .resolution(regex)
                        .filter(known -> known.version() == around.topics().version() && nowMs < known.dueMs())
                        .isEmpty();
    }

    /// Stores the topics that the host has resolved for a regex. If memory is short, the previous ones are kept.
    void resolved(String regex, List<String> names, long version, long nowMs) {
        var before = subscriptions.resolution(regex);
        var after = new Subscriptions.Resolution(
                ConsumerMemberMetadata.sorted(names),
                version,
                nowMs + around.settingsOf(group.id()).regexRefreshIntervalMs(),
                false);
        if (!around.groups()
                .mayGrow(
                        group,
                        after.bytes()
                                - before.map(Subscriptions.Resolution::bytes).orElse(0L))) {
            after = new Subscriptions.Resolution(
                    subscriptions.topicsOf(regex), version, nowMs + CRAMPED_RETRY_MS, true);
        }
        subscriptions.setResolution(regex, after);
        if (before.isEmpty() || !before.get().topics().equals(after.topics())) {
            group.log()
                    .put(records.regex(regex, after.topics(), around.effects().timestampMs(nowMs)));
            raiseEpoch(nowMs);
        }
    }

    /// Removes the resolved topics of a regex that no member uses.
    void dropIfUnused(String regex) {
        if (!subscriptions.isUsed(regex) && subscriptions.resolution(regex).isPresent()) {
            subscriptions.setResolution(regex, null);
            group.log().put(records.regexTombstone(regex));
        }
    }

    // ---- memory

    /// Estimates the heap usage of the subscribed topics in bytes, including partitions not yet assigned.
    long bytes() {
        return PARTITION_BYTES * countedPartitions()
                + (long) TOPIC_BYTES * topics.byName().size();
    }

    /// Returns how much [#bytes] would grow with a subscription to these topics.
    long growth(List<String> names) {
        var added = SubscribedTopics.of(names.stream().filter(name -> !subscriptions.includes(name)), around.topics());
        return PARTITION_BYTES * added.partitionCount()
                + (long) TOPIC_BYTES * added.byName().size()
                + group.offsets().growthToReserve(partitionCount + added.partitionCount());
    }

    /// Whether all of a member's topics are excluded for lack of memory.
    boolean starves(Member<ConsumerMemberMetadata, Partition> member) {
        var isCut = lookAgainMs != NEVER
                || subscriptions
                        .resolution(member.details().regex())
                        .filter(Subscriptions.Resolution::isCut)
                        .isPresent();
        return isCut && topicsOf(member.details()).findAny().isEmpty();
    }

    private long countedPartitions() {
        return Math.max(partitionCount, membershipState.unitCount());
    }
}
