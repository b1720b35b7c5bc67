package io.highwater.broker.core.group.membership;

/// Sums up the details of a group's members as they come and go.
@FunctionalInterface
public interface MemberAggregator<D> {
    /// @param count 1 for details that are new, -1 for those that are gone
    void count(D details, int count);
}
