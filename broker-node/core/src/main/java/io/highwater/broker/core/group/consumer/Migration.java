package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.classic.ClassicGroup;
import io.highwater.broker.core.group.classic.ClassicMember;
import io.highwater.broker.core.group.classic.ClassicProtocol;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.membership.HeartbeatError;
import io.highwater.broker.core.group.membership.Member;
import io.highwater.broker.core.group.membership.MembershipState;
import io.highwater.broker.protocol.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Migrates a group between the classic and the consumer protocol while its members keep consuming. A classic group is
/// upgraded when the first consumer-protocol member joins, and downgraded when the last one has left.
final class Migration {
    private final ClassicProtocol classic;
    private final EmbeddedProtocol embedded;

    Migration(ConsumerGroupContext around, ClassicProtocol classic) {
        this.classic = classic;
        this.embedded = new EmbeddedProtocol(around.topics());
    }

    // ---- upgrade

    /// Fills a draft consumer group with the classic group's members. The group itself does not change yet.
    Optional<HeartbeatError> draftUpgrade(ConsumerGroup draft) {
        var group = draft.group();
        if (!(group.kind() instanceof ClassicGroup old)) {
            return HeartbeatError.of(
                    ErrorCode.GROUP_ID_NOT_FOUND, "Group %s is not a consumer group.".formatted(group.id()));
        }
        return old.isEmpty()
                ? Optional.empty()
                : obstacle(old, draft.settings())
                        .or(() -> copy(old, draft.membershipState()))
                        .map(reason -> new HeartbeatError(
                                ErrorCode.GROUP_ID_NOT_FOUND,
                                "Cannot upgrade classic group %s to consumer group because %s."
                                        .formatted(group.id(), reason)));
    }

    private static Optional<String> obstacle(ClassicGroup old, ConsumerSettings settings) {
        if (!settings.migration().upgrades()) {
            return Optional.of("online upgrade is disabled");
        }
        if (!old.isConsumerGroup()) {
            return Optional.of("the group does not use the consumer embedded protocol");
        }
        return old.members().size() > settings.maxSize()
                ? Optional.of("the group size exceeds the consumer group maximum size")
                : Optional.empty();
    }

    /// Copies the classic members, or returns the reason why that is impossible.
    private Optional<String> copy(
            ClassicGroup old, MembershipState<ConsumerMemberMetadata, Partition> membershipState) {
        var generation = old.generation();
        var claimed = new LinkedHashMap<Member<ConsumerMemberMetadata, Partition>, Set<Partition>>();
        for (var one : old.members()) {
            var protocols = new ConsumerMemberMetadata.Classic(one.sessionTimeoutMs(), one.protocols());
            var subscription = EmbeddedProtocol.subscription(protocols).orElse(null);
            var assignment = EmbeddedProtocol.assignment(one.assignment()).orElse(null);
            if (subscription == null || assignment == null) {
                return Optional.of("the embedded consumer protocol is malformed");
            }
            // librdkafka echoes the user data of its own sticky assignor, which no member reads.
            if (assignment.userData() != null
                    && assignment.userData().length > 0
                    && !protocols.names().allMatch("cooperative-sticky"::equals)) {
                return Optional.of("an unsupported custom assignor is in use");
            }
            var member = membershipState.put(
                    one.id(),
                    ConsumerMemberMetadata.ofClassic(
                            one.instanceId(),
                            one.clientId(),
                            one.clientHost(),
                            one.rebalanceTimeoutMs(),
                            protocols,
                            subscription));
            var assigned = embedded.assigned(assignment);
            membershipState.setTarget(one.id(), assigned);
            membershipState.setProgress(
                    member,
                    new CurrentAssignment<>(
                            generation,
                            generation,
                            CurrentAssignment.State.STABLE,
                            since(generation, assigned.stream()),
                            new TreeMap<>()));
            claimed.put(member, embedded.owned(subscription));
        }
        claimed.forEach((member, owned) -> keepUntilRevoked(membershipState, member, owned));
        // A group in its first rebalance has generation 0, which as a member epoch would mean a join.
        membershipState.setEpoch(Math.max(generation, 1), 0);
        membershipState.setTargetEpoch(membershipState.epoch(), 0);
        return Optional.empty();
    }

    /// Marks owned but unassigned partitions as being revoked: a member still uses them in a cooperative rebalance.
    private static void keepUntilRevoked(
            MembershipState<ConsumerMemberMetadata, Partition> membershipState,
            Member<ConsumerMemberMetadata, Partition> member,
            Set<Partition> owned) {
        var progress = member.progress();
        var revoking = since(progress.epoch(), owned.stream().filter(membershipState::isFree));
        if (!revoking.isEmpty()) {
            membershipState.setProgress(
                    member,
                    new CurrentAssignment<>(
                            progress.epoch(),
                            progress.epoch(),
                            CurrentAssignment.State.UNREVOKED,
                            progress.assigned(),
                            revoking));
        }
    }

    private static SortedMap<Partition, Integer> since(int epoch, Stream<Partition> partitions) {
        var epochs = new TreeMap<Partition, Integer>();
        partitions.forEach(partition -> epochs.put(partition, epoch));
        return epochs;
    }

    /// Replaces the classic group with the draft.
    void upgrade(ConsumerGroup draft, long nowMs) {
        var old = draft.group().as(ClassicGroup.class).orElseThrow();
        draft.group().convert(draft);
        classic.handOver(old);
        draft.membership().writeAll();
        draft.startDeadlines(nowMs);
    }

    // ---- downgrade

    /// Converts the group to a classic one once all members are classic and at the target epoch. A classic group
    /// has one generation, and a member with another one would lose its partitions without a chance to commit.
    ///
    /// After a downgrade [ConsumerGroup#isInForce] is false, and `group` must not be used.
    void downgradeIfAllAreClassic(ConsumerGroup group, long nowMs) {
        var membershipState = group.membershipState();
        if (group.isEmpty()
                || group.subscriptions().classicCount() < membershipState.size()
                || !group.settings().migration().downgrades()
                || !classic.hasSeats(membershipState.size())
                || membershipState.members().stream()
                        .anyMatch(member -> member.progress().epoch() != membershipState.targetEpoch())) {
            return;
        }
        var members = membershipState.members().stream().map(this::asClassic).toList();

        classic.takeOver(group.group(), membershipState.targetEpoch(), members, nowMs);
    }

    private ClassicMember asClassic(Member<ConsumerMemberMetadata, Partition> member) {
        var details = member.details();
        var protocols = Objects.requireNonNull(details.classic());
        var converted = new ClassicMember(
                member.id(),
                details.instanceId(),
                details.clientId(),
                details.clientHost(),
                details.rebalanceTimeoutMs(),
                protocols.sessionTimeoutMs(),
                protocols.protocols());
        converted.assign(embedded.write(protocols, member.progress()));
        return converted;
    }
}
