package io.highwater.broker.core.controller.topic;

/// Limits the number of partitions that a client may create and delete.
@FunctionalInterface
public interface ControllerMutationQuota {
    ControllerMutationQuota UNLIMITED = _ -> true;

    /// Charges the partitions to the quota, or returns false and charges nothing.
    boolean admits(int partitions);
}
