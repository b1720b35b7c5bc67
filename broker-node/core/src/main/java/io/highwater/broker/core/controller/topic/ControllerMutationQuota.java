package io.highwater.broker.core.controller.topic;

/// Limits the number of partitions that a client may create and delete.
@FunctionalInterface
public interface ControllerMutationQuota {
    /// There is no limit.
    ControllerMutationQuota UNLIMITED = _ -> true;

    /// Counts the partitions; or refuses them, and counts nothing.
    boolean admits(int partitions);
}
