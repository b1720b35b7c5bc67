package io.highwater.broker.core.controller.image;

/// The limit of a client, and the clients that share it.
///
/// @param who       equal for all that use up the same quota: a client of its own, or all clients of a user
/// @param perSecond how much they may use
public record QuotaLimit(Sharers who, double perSecond) {
    /// The clients that share one quota. Names are empty where the quota does not look at them.
    public record Sharers(QuotaKey key, String user, String clientId) {}
}
