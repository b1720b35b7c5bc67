package io.highwater.broker.protocol.wire;

/// A response with a throttle time, which signals the client to slow down.
public interface Throttleable extends Message {
    /// Returns the time in milliseconds before the client's next request is processed, or 0 if it is not throttled.
    int throttleTimeMs();

    Throttleable throttleTimeMs(int value);
}
