package io.highwater.broker.protocol.wire;

/// The record batches in a message: bytes in memory or a slice of a file. The creator owns the instance.
public interface Records {
    /// How many bytes will go out.
    int sizeInBytes();
}
