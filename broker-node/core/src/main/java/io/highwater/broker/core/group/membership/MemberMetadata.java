package io.highwater.broker.core.group.membership;

import org.jspecify.annotations.Nullable;

/// The metadata that a member has reported, such as its subscription. Immutable, and compared by value.
public interface MemberMetadata {
    /// Returns the instance id, or null unless the member is static.
    @Nullable
    String instanceId();

    /// Returns how long the member may take to revoke partitions.
    int rebalanceTimeoutMs();

    /// Estimates the metadata's heap usage in bytes.
    long bytes();
}
