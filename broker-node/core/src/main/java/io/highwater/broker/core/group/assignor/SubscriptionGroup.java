package io.highwater.broker.core.group.assignor;

import io.highwater.broker.core.group.state.Topic;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Members with the same subscription. Most groups have one subscription group.
///
/// @param topics those of the subscription that exist
public record SubscriptionGroup(Iterable<Topic> topics, List<Candidate> members) {
    /// One member.
    ///
    /// @param instanceId null unless it is static
    /// @param previous   its part of the last target
    public record Candidate(String id, @Nullable String instanceId, Set<Partition> previous) {}
}
