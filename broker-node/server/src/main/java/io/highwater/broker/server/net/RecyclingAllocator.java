package io.highwater.broker.server.net;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The buffer allocator of connections: recycles a few large buffers within a budget, and delegates the rest to Netty.
/// On a small heap, Netty pools nothing larger than one TLS record, so each read of a busy connection would allocate
/// and zero native memory. Netty's pool for larger buffers is unbounded.
///
/// A buffer's capacity may be larger than requested.
///
/// Thread-safety: any thread may allocate and release.
final class RecyclingAllocator extends AbstractByteBufAllocator {
    /// The JVM-wide instance, because the direct memory limit is also per JVM.
    static final RecyclingAllocator SHARED =
            new RecyclingAllocator(Math.min(Runtime.getRuntime().maxMemory() / 16, 64 << 20));

    /// Netty's largest size class.
    private static final int MAX_POOLED_BYTES = 16_896;

    /// Minimum size of a recycled buffer, so that one read receives all of a producer's in-flight requests.
    private static final int MIN_KEPT_BYTES = 256 * 1024;

    private static final int MAX_KEPT_BYTES = 2 * 1024 * 1024;

    /// The recycled buffers. The list holds one reference to each, so a reference count of 1 means free.
    private final List<ByteBuf> kept = new ArrayList<>();

    private final long budgetBytes;

    RecyclingAllocator(long budgetBytes) {
        super(true);
        this.budgetBytes = budgetBytes;
    }

    @Override
    protected ByteBuf newDirectBuffer(int bytes, int maxCapacity) {
        ByteBuf recycled = bytes > MAX_POOLED_BYTES && bytes <= MAX_KEPT_BYTES && maxCapacity == Integer.MAX_VALUE
                ? take(Math.max(MIN_KEPT_BYTES, Integer.highestOneBit(bytes - 1) << 1))
                : null;
        return recycled == null ? ByteBufAllocator.DEFAULT.directBuffer(bytes, maxCapacity) : recycled;
    }

    /// Returns a recycled or new buffer, or null if the buffers in use exhaust the budget.
    private synchronized @Nullable ByteBuf take(int capacity) {
        long keptBytes = capacity;
        for (ByteBuf buffer : kept) {
            if (buffer.refCnt() == 1 && buffer.capacity() == capacity) {
                return buffer.clear().retain();
            }
            keptBytes += buffer.capacity();
        }
        for (Iterator<ByteBuf> all = kept.iterator(); keptBytes > budgetBytes && all.hasNext(); ) {
            ByteBuf buffer = all.next();
            if (buffer.refCnt() == 1) {
                keptBytes -= buffer.capacity();
                all.remove();
                buffer.release();
            }
        }
        if (keptBytes > budgetBytes) {
            return null;
        }
        kept.add(Unpooled.directBuffer(capacity));
        return kept.getLast().retain();
    }

    @Override
    protected ByteBuf newHeapBuffer(int bytes, int maxCapacity) {
        return ByteBufAllocator.DEFAULT.heapBuffer(bytes, maxCapacity);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return true;
    }
}
