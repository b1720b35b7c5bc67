package io.highwater.broker.server.runtime.shard;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A shard on a Netty event loop: its tasks and its socket I/O run on the same thread.
public final class EventLoopShard implements Shard {
    private static final Logger LOG = LoggerFactory.getLogger(EventLoopShard.class);

    private final int id;
    private final EventLoop loop;

    EventLoopShard(int id, EventLoop loop) {
        this.id = id;
        this.loop = loop;
    }

    /// Returns the event loop that this shard's sockets register with.
    public EventLoop loop() {
        return loop;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public boolean isCurrent() {
        return loop.inEventLoop();
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(new Guarded(id, task));
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        ScheduledFuture<?> future = loop.schedule(new Guarded(id, task), Math.max(0, delayMs), TimeUnit.MILLISECONDS);
        return () -> future.cancel(false);
    }

    @Override
    public long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    /// Logs a task's uncaught exception, so that it is neither lost nor ends the event loop's thread.
    private record Guarded(int shard, Runnable task) implements Runnable {
        @Override
        public void run() {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.atError().addKeyValue("shard", shard).setCause(e).log("a task failed");
            }
        }
    }

    @Override
    public String toString() {
        return "shard " + id;
    }
}
