package io.highwater.broker.server.runtime.tier;

import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The downloaded chunks of a node. A download reserves its room first, and a chunk that a reader has not finished is
/// not displaced for a while. So with more readers than room, some wait instead of all downloading in vain.
///
/// Thread-safety: any thread. Times are by the monotonic clock.
final class ChunkCache {
    private static final long PROTECTED_MS = 3_000;
    private static final long IDLE_MS = 120_000;

    /// Each chunk is an open file, and has its aborted transactions on the heap.
    private static final int MAX_CHUNKS = 1_024;

    private static final int MAX_ABORTED = 100_000;

    private final long capacity;
    private final Executor closer;
    private final ReentrantLock lock = new ReentrantLock();
    private final NavigableMap<Place, Slot> byPlace =
            new TreeMap<>(Comparator.comparing(Place::segment).thenComparingLong(Place::offset));
    private final SequencedSet<Slot> byUse = new LinkedHashSet<>();
    private long bytes;
    private int chunks;
    private int aborted;
    private boolean closed;

    /// @param segment the key of its object
    record Place(String segment, long offset) {}

    private static final class Slot {
        final Place place;
        final Chunk chunk;
        long usedMs;
        boolean isFinished;

        Slot(Place place, Chunk chunk, long nowMs) {
            this.place = place;
            this.chunk = chunk;
            this.usedMs = nowMs;
        }
    }

    /// @param capacity in bytes; one chunk fits in any case
    /// @param closer   where files are closed, which frees their space and may block
    ChunkCache(long capacity, Executor closer) {
        this.capacity = capacity;
        this.closer = closer;
    }

    /// The chunk that holds the place, with a share for the caller.
    Optional<Chunk> take(Place place, long nowMs) {
        return locked(() -> find(place).map(slot -> {
            slot.usedMs = nowMs;
            slot.isFinished = false;
            byUse.addLast(slot);
            return slot.chunk.share();
        }));
    }

    boolean contains(Place place) {
        return locked(() -> find(place).isPresent());
    }

    /// A reader has reached the end of the chunk.
    void finished(Place place) {
        change(() -> find(place).ifPresent(slot -> slot.isFinished = true));
    }

    /// Whether a download may begin; it then ends with [#release].
    ///
    /// @param isAhead whether no reader waits for it yet. It then leaves a quarter of the room to those that do.
    boolean reserve(int size, boolean isAhead, long nowMs) {
        long room = (isAhead ? capacity - capacity / 4 : capacity) - size;
        BooleanSupplier fits =
                () -> (bytes <= room && chunks < MAX_CHUNKS && aborted < MAX_ABORTED) || (chunks == 0 && !isAhead);
        return locked(() -> {
            evict(slot -> !fits.getAsBoolean() && (slot.isFinished || nowMs - slot.usedMs > PROTECTED_MS));
            boolean isGranted = fits.getAsBoolean();
            if (isGranted) {
                count(1, size, 0);
            }
            return isGranted;
        });
    }

    void release(int reserved) {
        change(() -> count(-1, reserved, 0));
    }

    /// Keeps a share of the chunk.
    void add(String segment, Chunk chunk, long nowMs) {
        var place = new Place(segment, chunk.entry().baseOffset());
        change(() -> {
            if (!closed && !byPlace.containsKey(place)) {
                var slot = new Slot(place, chunk.share(), nowMs);
                byPlace.put(place, slot);
                byUse.addLast(slot);
                count(1, chunk.entry().size(), chunk.aborted().size());
            }
        });
    }

    /// Gives back the room of idle chunks.
    void expire(long nowMs) {
        change(() -> evict(slot -> nowMs - slot.usedMs > IDLE_MS));
    }

    /// Gives back all room: the disk is full or failing.
    void clear() {
        change(() -> evict(_ -> true));
    }

    void close() {
        change(() -> closed = true);
        clear();
    }

    /// With the downloads under way.
    long sizeInBytes() {
        return locked(() -> bytes);
    }

    private Optional<Slot> find(Place place) {
        return Optional.ofNullable(byPlace.floorEntry(place))
                .map(Map.Entry::getValue)
                .filter(slot -> slot.place.segment.equals(place.segment)
                        && place.offset < slot.chunk.entry().endOffset());
    }

    private void evict(Predicate<Slot> leaves) {
        for (Iterator<Slot> slots = byUse.iterator(); slots.hasNext(); ) {
            Slot slot = slots.next();
            if (leaves.test(slot)) {
                slots.remove();
                byPlace.remove(slot.place);
                count(-1, slot.chunk.entry().size(), slot.chunk.aborted().size());
                closer.execute(slot.chunk::close);
            }
        }
    }

    private void count(int sign, long size, int transactions) {
        chunks += sign;
        bytes += sign * size;
        aborted += sign * transactions;
    }

    private void change(Runnable work) {
        var _ = locked(() -> {
            work.run();
            return true;
        });
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
