package io.highwater.broker.server.runtime.coordinator;

import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Background;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads a coordinator's partition: reads and decodes chunks in the background, and replays them on the shard.
///
/// A failed read is retried with exponential back-off, and the partition is reported as stalled meanwhile. A persistent
/// failure is treated like a failed fetch: a failing disk goes offline, so that another node leads, and corruption is
/// repaired.
///
/// @param <T> the decoded form of a batch
public final class CoordinatorLoader<T> {
    /// The read size. It is small, because all coordinators of a node load concurrently.
    private static final int CHUNK_BYTES = 128 * 1024;

    private static final long FIRST_BACKOFF_MS = 100;
    private static final long MAX_BACKOFF_MS = 10_000;

    /// The back-off at which a failure counts as persistent: at the sixth attempt, 3.1 s after the first.
    private static final long LASTING_BACKOFF_MS = 3_200;

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorLoader.class);

    private final Partition partition;
    private final Background background;
    private final Function<RecordBatch, T> decode;
    private final Consumer<T> replay;
    private final int leaderEpoch;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    private record Chunk<T>(List<T> batches, long nextOffset) {}

    /// @param decode decodes a batch; runs on a background thread
    public CoordinatorLoader(
            Partition partition, Background background, Function<RecordBatch, T> decode, Consumer<T> replay) {
        this.partition = partition;
        this.background = background;
        this.decode = decode;
        this.replay = replay;
        this.leaderEpoch = partition.leaderEpoch();
    }

    /// Decodes the records of a batch that `codec` supports; a control batch has none.
    ///
    /// @param ownedBy sets a record's owner to the user in its [OwnerHeader]
    public static <R> List<R> records(RecordBatch batch, Codec<R> codec, BiFunction<R, String, R> ownedBy) {
        var records = new ArrayList<R>();
        if (!batch.isControl()) {
            batch.records().forEachRemaining(record -> {
                ByteBuf key = record.key();
                if (key != null) {
                    codec.read(key, record.value())
                            .ifPresent(read -> records.add(ownedBy.apply(read, OwnerHeader.read(record.headers()))));
                }
            });
        }
        return records;
    }

    /// Decodes one coordinator record.
    public interface Codec<R> {
        /// Returns the record; empty if its type is to be skipped.
        Optional<R> read(ByteBuf key, @Nullable ByteBuf value);
    }

    /// Loads the partition, and completes on its shard. Fails if a batch cannot be replayed, and never completes if
    /// the leadership ends first.
    public CompletionStage<Void> run() {
        replayThenReadOn(new Chunk<>(List.of(), partition.logStartOffset()));
        return done;
    }

    private boolean isOver() {
        return partition.leaderEpoch() != leaderEpoch || !partition.isInUse();
    }

    private void replayThenReadOn(Chunk<T> chunk) {
        if (isOver()) {
            return;
        }
        partition.stall().end();
        try {
            chunk.batches().forEach(replay);
        } catch (RuntimeException e) {
            done.completeExceptionally(e);
            return;
        }
        readFrom(chunk.nextOffset(), FIRST_BACKOFF_MS);
    }

    /// @param backoffMs the delay before a retry if this read fails
    private void readFrom(long offset, long backoffMs) {
        if (isOver()) {
            return;
        }
        Optional<FileRecords> chunk;
        try {
            chunk = offset < partition.nextOffset()
                    ? partition.reader().readLocal(offset, CHUNK_BYTES)
                    : Optional.empty();
        } catch (RuntimeException e) {
            failed(offset, backoffMs, e);
            return;
        }
        if (chunk.isEmpty()) {
            partition.stall().end();
            done.complete(null);
            return;
        }
        background.submit(partition.shard(), () -> decode(chunk.get(), offset)).whenComplete((decoded, error) -> {
            if (error == null) {
                replayThenReadOn(decoded);
            } else if (!isOver()) {
                failed(offset, backoffMs, error);
            }
        });
    }

    private void failed(long offset, long backoffMs, Throwable cause) {
        LOG.atWarn()
                .addKeyValue("partition", partition.id())
                .addKeyValue("offset", offset)
                .addKeyValue("error", cause)
                .log("a coordinator could not read its log; trying again");
        partition
                .stall()
                .begin("its coordinator waits for a read at offset %s: %s".formatted(offset, cause.getMessage()));
        partition.shard().schedule(backoffMs, () -> readFrom(offset, Math.min(2 * backoffMs, MAX_BACKOFF_MS)));
        boolean isOfTheDisk = cause instanceof DirectoryFaultException || cause instanceof CorruptBatchException;
        if (isOfTheDisk && backoffMs >= LASTING_BACKOFF_MS) {
            partition.reader().unreadable((RuntimeException) cause);
        }
    }

    private Chunk<T> decode(FileRecords source, long offset) {
        ByteBuf bytes = Unpooled.buffer(source.sizeInBytes());
        try {
            source.readInto(bytes);
        } finally {
            source.release();
        }
        var batches = new ArrayList<T>();
        long nextOffset = offset;
        for (RecordBatch batch : RecordBatches.of(bytes)) {
            batches.add(decode.apply(batch));
            nextOffset = batch.nextOffset();
        }
        if (batches.isEmpty()) {
            throw new CorruptBatchException(partition.log().directory(), source.position(), "no whole batch was read");
        }
        return new Chunk<>(batches, nextOffset);
    }
}
