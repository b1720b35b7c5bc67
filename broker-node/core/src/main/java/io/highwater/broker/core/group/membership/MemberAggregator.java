package io.highwater.broker.core.group.membership;

/// Aggregates the metadata of a group's members as they join and leave.
@FunctionalInterface
public interface MemberAggregator<D> {
    /// @param count 1 for details that are new, -1 for those that are gone
    void count(D details, int count);
}
