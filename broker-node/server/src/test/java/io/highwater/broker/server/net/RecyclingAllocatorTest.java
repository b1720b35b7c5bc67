package io.highwater.broker.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import org.junit.jupiter.api.Test;

class RecyclingAllocatorTest {
    private static final int KIB = 1024;

    private final RecyclingAllocator allocator = new RecyclingAllocator(512 * KIB);

    @Test
    void aBufferComesBackEmptyOnceItsLastSliceIsReleased() {
        ByteBuf first = allocator.ioBuffer(64 * KIB).writeLong(7);
        ByteBuf slice = first.readRetainedSlice(Long.BYTES);
        first.release();

        assertThat(allocator.ioBuffer(64 * KIB).writeLong(8)).isNotSameAs(first);
        assertThat(slice.readLong()).isEqualTo(7);

        slice.release();

        assertThat(allocator.ioBuffer(100 * KIB)).isSameAs(first);
        assertThat(first.writerIndex()).isZero();
    }

    @Test
    void beyondTheBudgetABufferHasTheSizeAskedForAndIsFreed() {
        allocator.ioBuffer(64 * KIB);
        allocator.ioBuffer(64 * KIB);

        ByteBuf third = allocator.ioBuffer(64 * KIB);

        assertThat(third.capacity()).isEqualTo(64 * KIB);
        assertThat(third.release()).isTrue();
    }

    @Test
    void freeBuffersMakeRoomForOneOfAnotherSize() {
        ByteBuf small = allocator.ioBuffer(64 * KIB);
        small.release();

        ByteBuf large = allocator.ioBuffer(300 * KIB);
        large.release();

        assertThat(small.refCnt()).isZero();
        assertThat(allocator.ioBuffer(400 * KIB)).isSameAs(large);
    }
}
