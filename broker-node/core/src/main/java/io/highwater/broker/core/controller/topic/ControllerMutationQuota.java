package io.highwater.broker.core.controller.topic;

/// How many partitions the client may still create and delete.
@FunctionalInterface
public interface ControllerMutationQuota {
    /// There is no limit.
    ControllerMutationQuota UNLIMITED = _ -> true;

    /// Counts the partitions; or refuses them, and counts nothing.
    boolean admits(int partitions);
}
