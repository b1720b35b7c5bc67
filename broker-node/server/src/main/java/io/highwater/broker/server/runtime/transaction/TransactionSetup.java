package io.highwater.broker.server.runtime.transaction;

import io.highwater.broker.core.transaction.TransactionSettings;
import java.util.function.BooleanSupplier;

/// The settings of a node's transaction coordinators.
///
/// @param maxTimeoutMs the maximum transaction timeout that a producer may request
/// @param coordinator the limits of each coordinator
/// @param timeoutCheckMs the interval between checks for timed-out transactions
/// @param expirationCheckMs the interval between checks for expired transactional ids
/// @param endWaitMs how long a request waits for the previous transaction to complete
/// @param verifies whether leaders verify that producers with transaction version 1 have added the partition
public record TransactionSetup(
        int maxTimeoutMs,
        TransactionSettings coordinator,
        long timeoutCheckMs,
        long expirationCheckMs,
        long endWaitMs,
        BooleanSupplier verifies) {}
