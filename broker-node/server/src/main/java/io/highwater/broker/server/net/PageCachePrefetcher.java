package io.highwater.broker.server.net;

import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.api.Reply;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Keeps a client that reads old records from blocking its shard, as `sendfile` does on uncached pages. A background
/// thread first touches the pages of a large reply. While they prove to be cached, it checks ever fewer replies.
///
/// Thread-safety: none; each connection has its own instance.
public final class PageCachePrefetcher implements Dispatcher.Releasing {
    /// Smaller replies are not prefetched: they come from the end of the log, or cost one disk access.
    private static final int LARGE_BYTES = 32 * 1024;

    private static final int PAGE_BYTES = 4 * 1024;
    private static final long MAX_TRUSTED_BYTES = 64L * 1024 * 1024;

    /// A reply counts as cached if touching its pages takes less than this plus one nanosecond per byte.
    private static final long CACHED_NS = 200_000;

    private final Dispatcher dispatcher;
    private final Background background;

    /// The bytes sent since the last slow read.
    private long cachedBytes;

    private long trustedBytes;

    public PageCachePrefetcher(Dispatcher dispatcher, Background background) {
        this.dispatcher = dispatcher;
        this.background = background;
    }

    @Override
    public CompletionStage<Reply> dispatch(ClientConnection client, ByteBuf frame, Runnable releaseFrame) {
        short key = frame.getShort(frame.readerIndex());
        boolean isFetch = key == ApiKey.FETCH.id() || key == ApiKey.SHARE_FETCH.id();
        CompletionStage<Reply> reply = dispatcher.dispatch(client, frame, releaseFrame);
        return isFetch ? reply.thenCompose(ready -> cached(client.shard(), ready)) : reply;
    }

    private CompletionStage<Reply> cached(Shard shard, Reply reply) {
        long bytes = bytesInFiles(reply);
        if (bytes < LARGE_BYTES) {
            return CompletableFuture.completedFuture(reply);
        }
        cachedBytes += bytes;
        trustedBytes -= bytes;
        if (trustedBytes >= 0) {
            return CompletableFuture.completedFuture(reply);
        }
        // Read errors are ignored here: they recur when the file is sent, and are reported then.
        return background.read(shard, () -> load(shard, reply)).handle((tookNs, error) -> {
            cachedBytes = error == null && tookNs < CACHED_NS + bytes ? cachedBytes : 0;
            trustedBytes = Math.min(cachedBytes / 2, MAX_TRUSTED_BYTES);
            return reply;
        });
    }

    private static long bytesInFiles(Reply reply) {
        long bytes = 0;
        for (Object part : reply.parts()) {
            bytes += part instanceof FileRecords slice ? slice.sizeInBytes() : 0;
        }
        return bytes;
    }

    /// Touches every page of the reply's file slices, and returns the elapsed nanoseconds.
    private static long load(Shard clock, Reply reply) throws IOException {
        var oneByte = ByteBuffer.allocate(1);
        long beginNs = clock.nanoTime();
        for (Object part : reply.parts()) {
            if (part instanceof FileRecords slice) {
                for (long done = 0; done < slice.sizeInBytes(); done += PAGE_BYTES) {
                    slice.channel().read(oneByte.clear(), slice.position() + done);
                }
            }
        }
        return clock.nanoTime() - beginNs;
    }
}
