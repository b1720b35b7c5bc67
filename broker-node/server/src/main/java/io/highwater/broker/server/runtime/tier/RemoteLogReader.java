package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.tier.Manifest;
import io.highwater.broker.core.tier.RemoteLogSegmentMetadata;
import io.highwater.broker.log.OffsetAndTimestamp;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.runtime.partition.Lookup;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.RemoteTier.Read;
import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.store.StoreException;
import io.highwater.broker.settings.Settings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads the records of one partition that exist only in the object store. A read never blocks: it finds its chunk in
/// the cache, or starts a download and is woken afterwards. A download may outlive the fetch that started it.
///
/// Thread-safety: none; owned by the partition's shard.
final class RemoteLogReader {
    /// Delay before reporting a failure or rechecking for cache space. Clients retry a failed fetch immediately.
    private static final long PAUSE_MS = 100;

    /// How long a failed download's error is kept for the next read of that offset.
    private static final long FAILURE_MS = 60_000;

    private static final int MAX_SEARCHES = 32;

    /// A download gets at most this fraction of the cache's spare capacity, so more readers get smaller chunks.
    private static final int SPARE_PARTS = 8;

    private final Partition partition;
    private final Shard shard;
    private final LogView log;
    private final RemoteLog remote;
    private final TieringContext context;
    private final ChunkCache cache;
    private final Alarm roomCheck;
    private final Set<Long> awaited = new HashSet<>();
    private final Map<Long, ErrorCode> failures = new HashMap<>();
    private Manifest manifest = Manifest.NONE;
    private @Nullable CompletionStage<Void> loading;
    private int searches;

    /// The minimum space to reserve for a download: the largest block in the last download's index.
    private int blockBytes;

    /// @param chunk empty if the first block is larger than the reserved space; the reader then retries
    private record Download(RemoteIndex index, Optional<Chunk> chunk) {}

    RemoteLogReader(LogView log, RemoteLog remote, TieringContext context) {
        this.partition = log.partition();
        this.shard = partition.shard();
        this.log = log;
        this.remote = remote;
        this.context = context;
        this.cache = context.cache();
        this.roomCheck = new Alarm(shard, partition.fetches()::wakeParked);
    }

    void learn(Manifest newer) {
        manifest = newer;
    }

    // --- records

    /// Implements [RemoteTier#read].
    Read read(long offset, int maxBytes, long upper) {
        ReadAhead plan = reach(offset);
        ErrorCode failure = failures.remove(offset);
        Optional<ChunkCache.Cached> cached = placeOf(offset).flatMap(place -> cache.take(place, shard.monotonicMs()));
        if (cached.isPresent()) {
            return read(cached.get(), offset, maxBytes, upper);
        }
        if (failure != null) {
            return new Read.Failed(failure);
        }
        fetch(offset, plan, false);
        return new Read.Pending();
    }

    /// Marks the chunk that ends at `offset` as finished. Only the next request proves that: a response may have
    /// had no space for the records, and a share group member acquires only a few.
    ReadAhead reach(long offset) {
        return placeOf(offset - 1).flatMap(cache::pass).orElse(ReadAhead.FIRST);
    }

    private Read read(ChunkCache.Cached cached, long offset, int maxBytes, long upper) {
        try (Chunk chunk = cached.chunk()) {
            long next = chunk.blocks().endOffset();
            if (cached.next().isSequential() && next < log.localStartOffset() && !failures.containsKey(next)) {
                fetch(next, cached.next(), true);
            }
            return chunk.read(offset, maxBytes, upper);
        } catch (DirectoryFaultException | CorruptBatchException e) {
            // The cache may be on another disk than the partition, which must not be failed for it.
            return new Read.Failed(report(e));
        }
    }

    private void fetch(long offset, ReadAhead plan, boolean isAhead) {
        if (awaited.contains(offset)) {
            return;
        }
        Optional<RemoteLogSegmentMetadata> segment = segmentOf(offset);
        if (segment.isEmpty()) {
            await(offset, loadManifestWith(offset));
        } else if (!cache.contains(place(segment.get(), offset))) {
            download(segment.get(), offset, plan, isAhead);
        }
    }

    private void download(RemoteLogSegmentMetadata segment, long offset, ReadAhead plan, boolean isAhead) {
        long nowMs = shard.monotonicMs();
        int wanted = plan.equals(ReadAhead.FIRST)
                ? plan.bytes()
                : Math.clamp(cache.spareBytes(nowMs) / SPARE_PARTS, RemoteIndex.BLOCK_BYTES, plan.bytes());
        int room = Math.min(Math.max(wanted, blockBytes), segment.sizeInBytes());
        if (isAhead && !cache.hasRoomAhead(room, nowMs)) {
            return;
        }
        if (!cache.reserve(place(segment, offset), room, nowMs)) {
            roomCheck.ringBy(nowMs + PAUSE_MS);
            return;
        }
        CompletionStage<Download> download = context.downloads().submit(shard, room, () -> {
            RemoteIndex index = plan.indexFrom(offset, segment)
                    .orElseGet(() -> remote.index(segment).slice(offset, ReadAhead.INDEXED_BYTES));
            return new Download(
                    index,
                    Optional.of(index.slice(offset, wanted))
                            .filter(blocks -> blocks.sizeInBytes() <= room)
                            .map(blocks -> remote.download(segment, blocks)));
        });
        await(offset, download.whenComplete((_, _) -> cache.release(room)).thenAccept(done -> {
            blockBytes = done.index().largestBlock();
            done.chunk().ifPresent(chunk -> keep(segment, chunk, ReadAhead.after(wanted, done.index())));
        }));
    }

    private void keep(RemoteLogSegmentMetadata segment, Chunk chunk, ReadAhead next) {
        try (chunk) {
            cache.add(remote.key(segment), chunk, next, shard.monotonicMs());
            context.metrics().downloadedBytes().add(chunk.blocks().sizeInBytes());
        }
    }

    private void await(long offset, CompletionStage<Void> work) {
        awaited.add(offset);
        work.whenComplete((_, error) -> shard.schedule(error == null ? 0 : PAUSE_MS, () -> {
            awaited.remove(offset);
            // Retention may have deleted the records meanwhile; the partition then reports that to the reader.
            if (error != null && partition.isInUse() && offset >= log.startOffset()) {
                failures.put(offset, report(error));
                shard.schedule(FAILURE_MS, () -> failures.remove(offset));
            }
            partition.fetches().wakeParked();
        }));
    }

    // --- timestamp searches

    /// @param least the smallest timestamp of interest
    CompletionStage<Lookup> search(long least, Function<TimeSearch, Optional<OffsetAndTimestamp>> question) {
        if (searches == MAX_SEARCHES) {
            return CompletableFuture.completedFuture(Lookup.failed(ErrorCode.KAFKA_STORAGE_ERROR));
        }
        searches++;
        var answer = new CompletableFuture<Lookup>();
        Shard.Timer timeout = shard.schedule(
                context.live().get(Settings.REMOTE_SEARCH_TIMEOUT_MS),
                () -> answer.complete(Lookup.failed(ErrorCode.REQUEST_TIMED_OUT)));
        long start = log.startOffset();
        long end = log.localStartOffset();
        loadManifestWith(end - 1)
                .thenCompose(_ -> {
                    List<RemoteLogSegmentMetadata> candidates = manifest.segments().stream()
                            .filter(segment -> segment.endOffset() > start
                                    && segment.baseOffset() < end
                                    && segment.maxTimestamp() >= least)
                            .toList();
                    return candidates.isEmpty()
                            ? CompletableFuture.completedFuture(Optional.<OffsetAndTimestamp>empty())
                            : context.downloads()
                                    .submit(shard, 0, () -> question.apply(new TimeSearch(remote, candidates, start)));
                })
                .whenComplete((found, error) -> {
                    searches--;
                    timeout.cancel();
                    answer.complete(
                            error == null
                                    ? Lookup.of(found)
                                    : Lookup.failed(
                                            start == log.startOffset()
                                                    ? report(error)
                                                    : ErrorCode.KAFKA_STORAGE_ERROR));
                });
        return answer;
    }

    // --- shared helpers

    private Optional<RemoteLogSegmentMetadata> segmentOf(long offset) {
        return manifest.find(offset).filter(segment -> segment.hasColdRecordsOf(log));
    }

    private Optional<ChunkCache.Place> placeOf(long offset) {
        return segmentOf(offset).map(segment -> place(segment, offset));
    }

    private ChunkCache.Place place(RemoteLogSegmentMetadata segment, long offset) {
        return new ChunkCache.Place(remote.key(segment), offset);
    }

    private CompletionStage<Void> loadManifestWith(long offset) {
        if (segmentOf(offset).isPresent()) {
            return CompletableFuture.completedFuture(null);
        }
        if (loading == null) {
            loading = context.catalogue()
                    .submit(shard, 0, remote::load)
                    .whenComplete((_, _) -> loading = null)
                    .thenAccept(found -> learn(found.manifest()));
        }
        return loading.thenRun(() -> {
            if (segmentOf(offset).isEmpty()) {
                throw new StoreException(
                        "the manifest lacks records that a reader wants; see the health of the partition's leader");
            }
        });
    }

    /// Logs a failure, and returns its error code. Clients retry a storage error, but pass `CORRUPT_MESSAGE` to the
    /// application. Only a leader returns that, because a follower may not know yet that retention deleted the
    /// object.
    private ErrorCode report(Throwable error) {
        context.metrics().readErrors().increment();
        context.stallReporter().log("history of " + partition.id(), error);
        Throwable cause = StallReporter.cause(error);
        if (cause instanceof DamagedObjectException) {
            manifest = Manifest.NONE;
            return partition.isLeader() ? ErrorCode.CORRUPT_MESSAGE : ErrorCode.KAFKA_STORAGE_ERROR;
        }
        if (!(cause instanceof StoreException)) {
            cache.clear();
        }
        return ErrorCode.KAFKA_STORAGE_ERROR;
    }
}
