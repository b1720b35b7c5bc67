package io.highwater.broker.server.net;

import io.highwater.broker.server.runtime.shard.Shard;
import org.jspecify.annotations.Nullable;

/// One connection's reservation in the [RequestMemoryPool], for the large request that it is reading.
///
/// Thread-safety: none; owned by the connection's shard.
final class MemoryReservation {

    private final Shard shard;
    private RequestMemoryPool.@Nullable Claim claim;

    MemoryReservation(Shard shard) {
        this.shard = shard;
    }

    /// Whether the rest of the current request may be read.
    ///
    /// @param cutOff runs on the shard when the request has held its room for too long
    boolean admits(RequestMemoryPool memory, FrameDecoder frames, Runnable cutOff) throws FrameViolationException {
        int bytes = frames.awaitedBytes();
        if (bytes <= RequestMemoryPool.SMALL_BYTES) {
            return true;
        }
        if (claim == null) {
            claim = memory.claim(bytes, shard.monotonicMs(), () -> shard.execute(cutOff))
                    .orElse(null);
        }
        if (claim != null) {
            claim.received(frames.pendingBytes());
        }
        return claim != null;
    }

    boolean hasClaim() {
        return claim != null;
    }

    /// The request is whole. The caller releases its claim, which a small request does not have.
    RequestMemoryPool.@Nullable Claim finish() {
        RequestMemoryPool.Claim finished = claim;
        claim = null;
        if (finished != null) {
            finished.finish();
        }
        return finished;
    }

    /// The request will never be whole.
    void release() {
        if (claim != null) {
            claim.release();
            claim = null;
        }
    }
}
