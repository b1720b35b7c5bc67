package io.highwater.broker.core.share;

/// A record that a share group has stopped delivering.
///
/// @param isRejected true if a member rejected the record, false if it reached the delivery limit
public record DeadLetter(long offset, short deliveryCount, boolean isRejected) {}
