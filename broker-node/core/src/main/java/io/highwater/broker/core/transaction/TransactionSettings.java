package io.highwater.broker.core.transaction;

/// The limits of a transaction coordinator.
///
/// @param idExpirationMs how long a transactional id without an open transaction is retained
/// @param maxBytes the memory limit for transactional ids, and separately for the partitions of open transactions
public record TransactionSettings(long idExpirationMs, long maxBytes) {}
