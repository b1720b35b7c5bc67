package io.highwater.broker.core.group.state;

/// The sender of a request.
public interface Caller {
    /// The host's id for the pending request. Each token gets exactly one response.
    long token();

    /// The API version of the request.
    short version();

    String clientId();

    /// The client's address as tools display it, for example `/127.0.0.1`.
    String clientHost();

    /// The user who becomes the owner of a group that the request creates.
    String user();
}
