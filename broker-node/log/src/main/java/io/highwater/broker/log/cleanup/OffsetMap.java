package io.highwater.broker.log.cleanup;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;

/// An off-heap hash table of bounded size that maps each key in a range of a log to its latest offset.
///
/// A slot has 20 bytes: 16 for the key's hash and 4 for the offset relative to the first one, where 0 marks a free
/// slot. Collisions are resolved by linear probing. The table starts small and doubles. The old and the new table
/// together never exceed the bound, so the final table has two thirds of it.
///
/// Thread-safety: none; one thread creates, uses and closes it.
final class OffsetMap implements AutoCloseable {
    static final int SLOT_BYTES = 20;
    static final long NONE = -1;
    /// The maximum range of offsets in one map, which stores them as relative 32-bit values.
    static final int MAX_SPAN = Integer.MAX_VALUE - 1;

    private static final double LOAD = 0.9;
    private static final long FIRST_SLOTS = 1024;

    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED;
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED;

    private final KeyHash hash;
    private final long baseOffset;
    private final long maxSlots;
    private Arena arena = Arena.ofConfined();
    private MemorySegment table;
    private long slots;
    private long room;
    private long count;

    /// @param baseOffset the lowest offset that the map can store
    /// @param maxBytes the memory limit
    OffsetMap(KeyHash hash, long baseOffset, long maxBytes) {
        this.hash = hash;
        this.baseOffset = baseOffset;
        this.maxSlots = Math.max(2, maxBytes / SLOT_BYTES * 2 / 3);
        var first = maxSlots;
        while (first > FIRST_SLOTS) {
            first /= 2;
        }
        this.slots = first;
        this.room = roomOf(first);
        this.table = arena.allocate(first * SLOT_BYTES, Long.BYTES);
    }

    private static long roomOf(long slots) {
        return Math.max(1, (long) (slots * LOAD));
    }

    /// Maps the key to `offset`, which must be greater than all offsets added before.
    ///
    /// @return false if the key is new and the map is full
    boolean put(ByteBuffer bytes, int position, int size, long offset) {
        hash.compute(bytes, position, size);
        var at = find(hash.high(), hash.low());
        if (table.get(INT, at + 16) == 0) {
            if (count >= room) {
                if (slots >= maxSlots) {
                    return false;
                }
                grow();
                at = find(hash.high(), hash.low());
            }
            table.set(LONG, at, hash.high());
            table.set(LONG, at + 8, hash.low());
            count++;
        }
        table.set(INT, at + 16, (int) (offset - baseOffset) + 1);
        return true;
    }

    /// Returns the key's latest offset, or [#NONE] if the key is absent.
    long get(ByteBuffer bytes, int position, int size) {
        hash.compute(bytes, position, size);
        var relative = table.get(INT, find(hash.high(), hash.low()) + 16);
        return relative == 0 ? NONE : baseOffset + relative - 1;
    }

    /// Returns the position of this hash's slot, or of the free slot for it. A free slot always exists.
    private long find(long high, long low) {
        var slot = Math.unsignedMultiplyHigh(high, slots);
        while (true) {
            var at = slot * SLOT_BYTES;
            if (table.get(INT, at + 16) == 0 || (table.get(LONG, at) == high && table.get(LONG, at + 8) == low)) {
                return at;
            }
            slot = slot + 1 == slots ? 0 : slot + 1;
        }
    }

    @SuppressWarnings("MustBeClosedChecker") // closed by the next grow() or by close()
    private void grow() {
        var old = table;
        var oldSlots = slots;
        var oldArena = arena;
        arena = Arena.ofConfined();
        slots = slots * 3 > maxSlots ? maxSlots : slots * 2;
        room = roomOf(slots);
        table = arena.allocate(slots * SLOT_BYTES, Long.BYTES);
        for (var at = 0L; at < oldSlots * SLOT_BYTES; at += SLOT_BYTES) {
            if (old.get(INT, at + 16) != 0) {
                MemorySegment.copy(old, at, table, find(old.get(LONG, at), old.get(LONG, at + 8)), SLOT_BYTES);
            }
        }
        oldArena.close();
    }

    long count() {
        return count;
    }

    long bytes() {
        return slots * SLOT_BYTES;
    }

    @Override
    public void close() {
        arena.close();
    }
}
