package io.highwater.broker.core.controller.image;

/// A client's quota, and the clients that share it.
///
/// @param who a key that is equal for all clients that share the quota, such as all clients of a user
/// @param perSecond the allowed rate
public record QuotaLimit(Sharers who, double perSecond) {
    /// Identifies the clients that share one quota. A name is empty if the quota does not distinguish by it.
    public record Sharers(QuotaKey key, String user, String clientId) {}
}
