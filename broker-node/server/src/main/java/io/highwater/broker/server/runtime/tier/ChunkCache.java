package io.highwater.broker.server.runtime.tier;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/// A node's cache of downloaded chunks. A chunk is in use until a reader requests the offset after it.
///
/// A download first reserves space. It evicts finished chunks, and then the least recently read chunks in use, whose
/// readers may have left. If the reader of an evicted chunk returns, it waits for space and only rarely evicts another
/// chunk in use, because the cache would otherwise thrash.
///
/// Thread-safety: any thread. Times are from the monotonic clock.
final class ChunkCache {
    /// The minimum time that a chunk in use is kept, so that the fetch that waited for it can be served.
    private static final long PROTECTED_MS = 3_000;

    /// The minimum interval, per started MiB, between evictions in favor of readers whose own chunk was evicted.
    private static final long RETURN_MS = 1_000;

    private static final long IDLE_MS = 120_000;
    private static final long ABANDONED_MS = 3_600_000;

    /// Limits the number of chunks, because each is an open file and keeps its aborted transactions on the heap.
    private static final int MAX_CHUNKS = 1_024;

    private static final int MAX_ABORTED = 100_000;
    private static final int MAX_REMEMBERED = 16_384;
    private static final Comparator<Place> ORDER =
            Comparator.comparing(Place::segment).thenComparingLong(Place::offset);

    private final long capacity;
    private final Executor closer;
    private final NavigableMap<Place, Slot> byPlace = new TreeMap<>(ORDER);

    /// The chunks in use, least recently read first.
    private final SequencedSet<Slot> inUse = new LinkedHashSet<>();

    private final SequencedSet<Slot> finished = new LinkedHashSet<>();

    /// The end offsets of chunks that were evicted while in use.
    private final NavigableMap<Place, Long> displaced = new TreeMap<>(ORDER);

    /// The places whose reservation failed. While all chunks are in use, only these may evict one; otherwise each
    /// reader would reuse the space of the chunk that it has just finished, and starve the others.
    private final Set<Place> refused = new HashSet<>();

    private long crowdedUntilMs = Long.MIN_VALUE;
    private long nextReturnMs = Long.MIN_VALUE;
    private long reservedBytes;
    private long bytes;
    private int chunks;
    private int aborted;
    private boolean closed;

    /// @param segment the segment's object key
    record Place(String segment, long offset) {
        boolean isIn(Place base, long endOffset) {
            return segment.equals(base.segment) && offset < endOffset;
        }
    }

    record Cached(Chunk chunk, ReadAhead next) {}

    private static final class Slot {
        final Place place;
        final Chunk chunk;
        final ReadAhead next;
        long usedMs;

        Slot(Place place, Chunk chunk, ReadAhead next, long nowMs) {
            this.place = place;
            this.chunk = chunk;
            this.next = next;
            this.usedMs = nowMs;
        }

        int aborted() {
            return next.index().aborted().size();
        }
    }

    /// @param capacity the size limit in bytes; a single chunk always fits
    /// @param closer the executor that closes files, which frees their space and may block
    ChunkCache(long capacity, Executor closer) {
        this.capacity = capacity;
        this.closer = closer;
    }

    // --- reading

    /// Returns the chunk that contains the place, as a new reference that the caller must close.
    synchronized Optional<Cached> take(Place place, long nowMs) {
        return find(place).map(slot -> {
            slot.usedMs = nowMs;
            finished.remove(slot);
            inUse.addLast(slot);
            return new Cached(slot.chunk.share(), slot.next);
        });
    }

    /// Marks the chunk that ends with this place as finished, and returns its read-ahead state; empty if none does.
    synchronized Optional<ReadAhead> pass(Place place) {
        return find(place)
                .filter(slot -> slot.chunk.blocks().endOffset() == place.offset + 1)
                .map(slot -> {
                    inUse.remove(slot);
                    finished.add(slot);
                    return slot.next;
                });
    }

    synchronized boolean contains(Place place) {
        return find(place).isPresent();
    }

    private Optional<Slot> find(Place place) {
        return Optional.ofNullable(byPlace.floorEntry(place))
                .map(Map.Entry::getValue)
                .filter(slot -> place.isIn(slot.place, slot.chunk.blocks().endOffset()));
    }

    // --- downloading

    /// Returns the capacity that no reader currently needs.
    synchronized long spareBytes(long nowMs) {
        return capacity
                - reservedBytes
                - recent(nowMs).stream()
                        .mapToLong(slot -> slot.chunk.blocks().sizeInBytes())
                        .sum();
    }

    /// Whether a prefetch leaves enough space for the downloads that fetches are waiting for.
    synchronized boolean hasRoomAhead(int size, long nowMs) {
        List<Slot> recent = recent(nowMs);
        return size <= spareBytes(nowMs) / 2
                && recent.size() < MAX_CHUNKS / 2
                && recent.stream().mapToInt(Slot::aborted).sum() < MAX_ABORTED / 2;
    }

    private List<Slot> recent(long nowMs) {
        return inUse.reversed().stream()
                .takeWhile(slot -> nowMs - slot.usedMs <= IDLE_MS)
                .toList();
    }

    /// Reserves space for a download, and returns whether it may start; if so, [#release] must follow.
    synchronized boolean reserve(Place place, int size, long nowMs) {
        Optional<Place> earlier = Optional.ofNullable(displaced.floorEntry(place))
                .filter(gone -> place.isIn(gone.getKey(), gone.getValue()))
                .map(Map.Entry::getKey);
        if (nowMs >= crowdedUntilMs || refused.contains(place)) {
            makeRoom(size, earlier.isPresent(), nowMs);
        }
        if (!fits(size)) {
            refused.add(place);
            return false;
        }
        refused.remove(place);
        earlier.ifPresent(displaced::remove);
        reservedBytes += size;
        count(1, size, 0);
        return true;
    }

    private void makeRoom(int size, boolean wasDisplaced, long nowMs) {
        evictWhile(finished, _ -> !fits(size));
        if (fits(size) || (wasDisplaced && nowMs < nextReturnMs)) {
            return;
        }
        while (!fits(size) && !inUse.isEmpty() && nowMs - inUse.getFirst().usedMs > PROTECTED_MS) {
            displace(inUse.removeFirst());
        }
        if (!fits(size)) {
            crowdedUntilMs = nowMs + PROTECTED_MS;
        } else if (wasDisplaced) {
            nextReturnMs = nowMs + RETURN_MS * Math.ceilDiv(size, 1 << 20);
        }
    }

    private boolean fits(int size) {
        return chunks == 0 || (bytes + size <= capacity && chunks < MAX_CHUNKS && aborted < MAX_ABORTED);
    }

    private void displace(Slot slot) {
        if (displaced.size() == MAX_REMEMBERED) {
            displaced.clear();
        }
        displaced.put(slot.place, slot.chunk.blocks().endOffset());
        evict(slot);
    }

    synchronized void release(int reserved) {
        reservedBytes -= reserved;
        count(-1, reserved, 0);
    }

    /// Caches a new reference to the chunk.
    synchronized void add(String segment, Chunk chunk, ReadAhead next, long nowMs) {
        var place = new Place(segment, chunk.blocks().baseOffset());
        if (!closed && !byPlace.containsKey(place)) {
            var slot = new Slot(place, chunk.share(), next, nowMs);
            byPlace.put(place, slot);
            inUse.addLast(slot);
            count(1, chunk.blocks().sizeInBytes(), slot.aborted());
        }
    }

    // --- eviction

    /// Evicts idle chunks.
    synchronized void expire(long nowMs) {
        evictWhile(finished, slot -> nowMs - slot.usedMs > IDLE_MS);
        evictWhile(inUse, slot -> nowMs - slot.usedMs > ABANDONED_MS);
        if (chunks == 0) {
            displaced.clear();
        }
        if (nowMs >= crowdedUntilMs || refused.size() > MAX_REMEMBERED) {
            refused.clear();
        }
    }

    /// Evicts all chunks, for example because the disk is full or failing.
    synchronized void clear() {
        evictWhile(finished, _ -> true);
        evictWhile(inUse, _ -> true);
    }

    synchronized void close() {
        closed = true;
        clear();
    }

    /// Returns the cache's size, including downloads in progress.
    synchronized long sizeInBytes() {
        return bytes;
    }

    private void evictWhile(SequencedSet<Slot> slots, Predicate<Slot> leaves) {
        while (!slots.isEmpty() && leaves.test(slots.getFirst())) {
            evict(slots.removeFirst());
        }
    }

    private void evict(Slot slot) {
        byPlace.remove(slot.place);
        count(-1, slot.chunk.blocks().sizeInBytes(), slot.aborted());
        closer.execute(slot.chunk::close);
    }

    private void count(int sign, long size, int transactions) {
        chunks += sign;
        bytes += sign * size;
        aborted += sign * transactions;
    }
}
