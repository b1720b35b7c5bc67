package io.highwater.broker.core.group.assignor;

import io.highwater.broker.core.group.state.Topic;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The members of a group that have the same subscription. Most groups have only one such set.
///
/// @param topics the subscribed topics that exist
public record SubscriptionGroup(Iterable<Topic> topics, List<Candidate> members) {
    /// A member to assign partitions to.
    ///
    /// @param instanceId the group instance id; null unless the member is static
    /// @param previous the member's previous target assignment
    public record Candidate(String id, @Nullable String instanceId, Set<Partition> previous) {}
}
