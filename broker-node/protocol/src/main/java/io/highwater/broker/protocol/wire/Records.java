package io.highwater.broker.protocol.wire;

/// The record batches in a message: bytes in memory or a slice of a file. The creator owns the instance.
public interface Records {
    int sizeInBytes();
}
