package io.highwater.broker.core.group.membership;

/// Aggregates the metadata of a group's members as they join and leave.
@FunctionalInterface
public interface MemberAggregator<D> {
    /// @param count 1 when the metadata is added, -1 when it is removed
    void count(D details, int count);
}
