package io.highwater.broker.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.api.Reply;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.ManualShard;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageCachePrefetcherTest {
    private static final int LARGE_BYTES = 100_000;

    private final SlowDisk disk = new SlowDisk();
    private final ClientConnection client =
            new ClientConnection(1, new ManualShard(), "PLAINTEXT", InetAddress.getLoopbackAddress());
    private LogSegment segment;
    private Reply next;
    private final PageCachePrefetcher reads =
            new PageCachePrefetcher((_, _) -> CompletableFuture.completedFuture(next), disk);

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        segment = LogSegment.create(new SystemDisk(), directory, 0, 1_024, 0);
        Files.write(segment.batches().path(), new byte[LARGE_BYTES]);
    }

    @AfterEach
    void close() {
        segment.close();
    }

    @Test
    void aSmallReplyIsSentAtOnce() {
        assertThat(fetch(1_000)).isDone();
    }

    @Test
    void whileTheDiskIsSlowEachLargeReplyWaitsForItOffTheShard() {
        for (int number = 0; number < 10; number++) {
            var reply = fetch(LARGE_BYTES);
            assertThat(reply).isNotDone();

            disk.read.complete(5_000_000L);

            assertThat(reply).isCompletedWithValue(next);
        }
    }

    @Test
    void repliesFromThePageCacheAreLookedAtEverLess() {
        int lookedAt = 0;
        for (int number = 0; number < 200; number++) {
            if (!fetch(LARGE_BYTES).isDone()) {
                lookedAt++;
                disk.read.complete(10_000L);
            }
        }

        assertThat(lookedAt).isBetween(5, 20);
    }

    @Test
    void aReplyWhoseFileCannotBeReadIsLeftToTheConnection() {
        var reply = fetch(LARGE_BYTES);

        disk.read.completeExceptionally(new IOException("simulated"));

        assertThat(reply).isCompletedWithValue(next);
    }

    private CompletableFuture<Reply> fetch(int bytes) {
        next = new Reply(List.of(segment.batches().slice(0, bytes)));
        var reply = reads.dispatch(client, Unpooled.copyShort(ApiKey.FETCH.id()));
        reply.thenAccept(Reply::release);
        return reply.toCompletableFuture();
    }

    /// A background executor whose reads the test completes, with their duration in nanoseconds.
    private static final class SlowDisk implements Background {
        CompletableFuture<Object> read;

        @Override
        @SuppressWarnings("unchecked")
        public <T> CompletionStage<T> read(Shard home, Callable<T> work) {
            read = new CompletableFuture<>();
            return (CompletionStage<T>) read;
        }

        @Override
        public <T> CompletionStage<T> submit(Shard home, Callable<T> work) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> CompletionStage<T> compute(Shard home, Callable<T> work) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> CompletionStage<T> flush(Shard home, Callable<T> work) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> void inParallel(Collection<T> all, Consumer<T> work) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void run(Runnable work) {
            throw new UnsupportedOperationException();
        }
    }
}
