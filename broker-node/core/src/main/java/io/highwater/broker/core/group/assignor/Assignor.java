package io.highwater.broker.core.group.assignor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// The server-side assignors that consumers can select with `group.remote.assignor`.
public enum Assignor {
    /// Balances the partitions evenly across the members, and moves as few as possible.
    UNIFORM,

    /// Gives each member one range of each topic. Partitions with the same index go to the same member if their
    /// topics have the same subscribers and partition count. Static members keep their ranges across restarts.
    RANGE;

    /// Returns the assignor's name in the protocol.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the target assignment of each member, by member id. Each subscribed partition is assigned to exactly
    /// one member. The result is deterministic.
    public Map<String, SortedSet<Partition>> assign(List<SubscriptionGroup> subscriptionGroups) {
        var targets = new LinkedHashMap<String, SortedSet<Partition>>();
        subscriptionGroups.forEach(subscriptionGroup ->
                subscriptionGroup.members().forEach(member -> targets.put(member.id(), new TreeSet<>())));
        BiConsumer<Partition, String> give = (partition, memberId) ->
                Objects.requireNonNull(targets.get(memberId)).add(partition);
        switch (this) {
            case UNIFORM -> new UniformAssignor(subscriptionGroups).assign(give);
            case RANGE -> RangeAssignor.assign(subscriptionGroups, give);
        }
        return targets;
    }
}
