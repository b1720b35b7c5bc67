package io.highwater.broker.server.net;

import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.limit.ConnectionMemory;

/// Charges one connection's buffers to the [ConnectionMemory], and closes the connection if it is evicted.
///
/// Thread-safety: owned by the connection's shard, unless a method states otherwise.
final class BufferAccounting {
    /// Fixed overhead of a request in progress, in bytes, in addition to its parsed size.
    private static final int REQUEST_BYTES = 1024;

    private final ClientConnection client;
    private final String firstOwner;
    private Memory memory;
    private Runnable cutOff = () -> {};
    private long counted;

    BufferAccounting(ClientConnection client, Memory memory, String owner) {
        this.firstOwner = owner;
        this.client = client;
        this.memory = memory;
    }

    /// @param onCutOff closes the connection; runs on its shard
    void begin(Runnable onCutOff) {
        cutOff = () -> client.shard().execute(onCutOff);
        moveTo(memory, firstOwner);
    }

    /// Moves the connection to another budget and owner, as after a login.
    void moveTo(Memory other, String owner) {
        memory = other;
        client.memory().join(other.held(), owner, cutOff);
    }

    RequestMemoryPool largeRequests() {
        return memory.largeRequests();
    }

    /// Replaces the previous charge for requests and buffers.
    ///
    /// @return whether the charge exceeds the free allowance, and should be recomputed soon
    boolean count(int requests, long bufferBytes) {
        long now = (long) REQUEST_BYTES * requests + ConnectionMemory.weightOfBuffers(bufferBytes);
        if (now != counted) {
            client.memory().add(now - counted);
            counted = now;
        }
        return now > ConnectionMemory.FREE_BYTES;
    }

    /// Charges a buffer, or releases it if the size is negative. May be called on any thread.
    void add(int bufferBytes) {
        client.memory().add(Integer.signum(bufferBytes) * ConnectionMemory.weightOfBuffers(Math.abs(bufferBytes)));
    }

    boolean shouldWait() {
        return client.memory().shouldWait();
    }

    void close() {
        count(0, 0);
        client.memory().close();
    }
}
