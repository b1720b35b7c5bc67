package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.classic.ClassicProtocol;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.core.group.state.Topics;
import io.highwater.broker.protocol.message.ConsumerGroupDescribeResponse;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.highwater.broker.protocol.wire.Message;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Handles the requests, deadlines and records of consumer groups.
///
/// Source: KIP-848; KIP-1082 (member ids), KIP-1099 (member type), KIP-1251 (assignment epochs).
public final class ConsumerProtocol {
    private final ConsumerGroupContext around;
    private final Migration migration;
    private final Heartbeats heartbeats;
    private final ClassicRequests classicRequests;

    /// @param settings returns the current settings of a group, by group id
    /// @param random source of member ids
    public ConsumerProtocol(
            Function<String, ConsumerSettings> settings,
            Topics topics,
            RandomGenerator random,
            Groups groups,
            Effects effects,
            ClassicProtocol classic) {
        this.around = new ConsumerGroupContext(groups, effects, topics, settings, random);
        this.migration = new Migration(around, classic);
        this.heartbeats = new Heartbeats(around, migration);
        this.classicRequests = new ClassicRequests(around, classic, migration);
    }

    public void onHeartbeat(ConsumerGroupHeartbeatRequest request, Caller caller, long nowMs) {
        heartbeats.on(request, caller, nowMs);
    }

    /// Returns the handler for classic-protocol requests to a consumer group.
    public ClassicRequests classicRequests() {
        return classicRequests;
    }

    public ConsumerGroupDescribeResponse.DescribedGroup describe(String groupId) {
        return new Descriptions(around).describe(groupId);
    }

    /// Returns the member's regex if it needs to be resolved or refreshed.
    public Optional<String> regexToResolve(ConsumerGroup group, String memberId, long nowMs) {
        return group.membershipState()
                .member(memberId)
                .map(member -> member.details().regex())
                .filter(regex -> group.planner().needsResolving(regex, nowMs));
    }

    /// @param version the version of the topic metadata against which the regex was resolved
    public void onRegexResolved(ConsumerGroup group, String regex, List<String> topics, long version, long nowMs) {
        if (group.subscriptions().isUsed(regex)) {
            group.planner().resolved(regex, topics, version, nowMs);
        }
    }

    /// Removes a member whose session timeout or rebalance timeout has expired.
    public void onTimeout(ConsumerGroup group, String memberId, long nowMs) {
        group.membershipState().member(memberId).ifPresent(member -> {
            group.remove(List.of(member), nowMs);
            migration.downgradeIfAllAreClassic(group, nowMs);
        });
    }

    /// Replays one record, and ignores records of other group types.
    ///
    /// @param value null for a tombstone
    public void replay(Message key, @Nullable Message value, String owner) {
        new ConsumerReplay(around).apply(key, value, owner);
    }

    /// Restarts the members' deadlines, so that the time without a coordinator does not count against them.
    public void onLoaded(ConsumerGroup group, long nowMs) {
        group.membership().onLoaded();
        group.subscriptions().resolvedRegexes().forEach(group.planner()::dropIfUnused);
        group.startDeadlines(nowMs);
    }
}
