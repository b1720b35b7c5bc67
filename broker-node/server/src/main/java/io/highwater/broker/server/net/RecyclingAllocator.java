package io.highwater.broker.server.net;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The buffers of connections. On a small heap Netty pools nothing larger than one TLS record, so each read of a busy
/// connection would ask the system for memory and clear it; and its pool for larger buffers has no limit. This keeps a
/// few large buffers within a budget, and leaves all others to Netty.
///
/// A buffer may have more capacity than was asked for.
///
/// Thread-safety: any thread may allocate and release.
final class RecyclingAllocator extends AbstractByteBufAllocator {
    /// One for the JVM, because the limit of direct memory is the JVM's.
    static final RecyclingAllocator SHARED =
            new RecyclingAllocator(Math.min(Runtime.getRuntime().maxMemory() / 16, 64 << 20));

    /// Netty's largest size class.
    private static final int MAX_POOLED_BYTES = 16_896;

    /// One read then takes all requests that a producer has in flight.
    private static final int MIN_KEPT_BYTES = 256 * 1024;

    private static final int MAX_KEPT_BYTES = 2 * 1024 * 1024;

    /// This list holds one reference to each. A buffer without another one is free.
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

    /// Null when the buffers in use leave no room.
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
