package io.highwater.broker.core.group.state;

/// The sender of a request.
public interface Caller {
    /// The host's number for the waiting request; every token is answered exactly once.
    long token();

    /// The version of the API in which the client speaks.
    short version();

    String clientId();

    /// The address as tools show it, for example `/127.0.0.1`.
    String clientHost();

    /// Owns the group that the request makes.
    String user();
}
