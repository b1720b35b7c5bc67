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

    /// Whether the rest of the current request may be read. Claims memory if the request is large.
    ///
    /// @param cutOff runs on the shard if the claim is revoked because the request took too long to arrive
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

    /// Marks the request as fully read. Returns its claim for the caller to release; null for a small request.
    RequestMemoryPool.@Nullable Claim finish() {
        RequestMemoryPool.Claim finished = claim;
        claim = null;
        if (finished != null) {
            finished.finish();
        }
        return finished;
    }

    /// Releases the claim of a request that will never be fully read.
    void release() {
        if (claim != null) {
            claim.release();
            claim = null;
        }
    }
}
