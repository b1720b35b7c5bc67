package io.highwater.broker.protocol.wire;

/// A message with a numeric id: the API key of a request or response, or the type of a metadata or coordinator record.
public interface ApiMessage extends Message {
    /// Returns the API key that the specification assigns to this message type.
    short apiKey();
}
