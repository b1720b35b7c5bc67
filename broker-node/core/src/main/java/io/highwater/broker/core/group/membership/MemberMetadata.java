package io.highwater.broker.core.group.membership;

import org.jspecify.annotations.Nullable;

/// The metadata that a member has reported, such as its subscription. Immutable, and compared by value.
public interface MemberMetadata {
    /// Null unless the member is static.
    @Nullable
    String instanceId();

    /// How long the member may take to give something up.
    int rebalanceTimeoutMs();

    /// About what it takes on the heap.
    long bytes();
}
