package io.highwater.broker.core.share;

/// A record that a group has given up.
///
/// @param isRejected whether a member has said so; else it has reached the delivery limit
public record DeadLetter(long offset, short deliveryCount, boolean isRejected) {}
