package io.highwater.broker.server.runtime.shard;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The threads of a node's shards: one event loop each, with native epoll if available, otherwise NIO.
public final class EventLoops implements AutoCloseable {
    private static final long QUIET_PERIOD_MS = 0;
    private static final long SHUTDOWN_TIMEOUT_MS = 5_000;

    private final EventLoopGroup group;
    private final boolean nativeTransport;
    private final List<EventLoopShard> loops;
    private final Shards shards;

    /// Starts `count` shards.
    public EventLoops(int count) {
        nativeTransport = Epoll.isAvailable();
        IoHandlerFactory io = nativeTransport ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        group = new MultiThreadIoEventLoopGroup(count, new DefaultThreadFactory("shard", true), io);
        var started = new ArrayList<EventLoopShard>();
        for (int id = 0; id < count; id++) {
            started.add(new EventLoopShard(id, group.next()));
        }
        loops = List.copyOf(started);
        shards = new Shards(loops);
    }

    public Shards shards() {
        return shards;
    }

    /// Returns the shards with access to their event loops, ordered by id.
    public List<EventLoopShard> all() {
        return loops;
    }

    public List<Long> threadIds() {
        return loops.stream()
                .map(shard -> ((SingleThreadEventExecutor) shard.loop())
                        .threadProperties()
                        .id())
                .toList();
    }

    /// Returns the event loops as a Netty group, for the network listeners.
    public EventLoopGroup group() {
        return group;
    }

    public Shard shardOf(EventLoop loop) {
        for (EventLoopShard shard : loops) {
            if (shard.loop().equals(loop)) {
                return shard;
            }
        }
        throw new IllegalArgumentException("a loop outside of the shards");
    }

    /// Whether the native epoll transport is used.
    public boolean isNativeTransport() {
        return nativeTransport;
    }

    @Override
    public void close() {
        group.shutdownGracefully(QUIET_PERIOD_MS, SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(SHUTDOWN_TIMEOUT_MS);
    }
}
