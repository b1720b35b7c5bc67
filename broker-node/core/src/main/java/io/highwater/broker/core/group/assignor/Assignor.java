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
    /// Gives all members about as many partitions, and moves as few as that allows.
    UNIFORM,

    /// Gives each member one range of each topic. Partitions with the same number go to the same member, if their
    /// topics have the same subscribers and as many partitions. Static members keep their ranges over restarts.
    RANGE;

    /// The name that clients use.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The target of every member, by its id. Each subscribed partition is in exactly one. The same arguments give the
    /// same result.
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
