package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.ElectionState;
import io.highwater.broker.core.raft.Raft;
import io.highwater.broker.core.raft.RaftEffect;
import io.highwater.broker.core.raft.RaftEvent;
import io.highwater.broker.core.raft.Standing;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Feeds events to [Raft] one at a time, and executes their effects in order. Everything waits while a vote is being
/// persisted; records are flushed concurrently.
///
/// Thread-safety: none; owned by the controller's shard.
final class RaftDriver {
    private static final Logger LOG = LoggerFactory.getLogger(RaftDriver.class);

    private final Raft raft;
    private final QuorumStateStore state;
    private final Shard shard;
    private final Background background;
    private final Consumer<RaftEffect> effectsElsewhere;
    private final Consumer<Throwable> onFailure;
    private final MetadataFlush flush;
    private final DiskSpaceWaiter diskSpace;
    private final ArrayDeque<Arrival> arrivals = new ArrayDeque<>();
    private final ArrayDeque<RaftEffect> effects = new ArrayDeque<>();
    private Shard.@Nullable Timer timer;
    private long timerAtMs = Long.MAX_VALUE;
    // Other nodes may ask before the start. Their requests wait, so that only one vote is persisted at a time.
    private boolean isWorking = true;
    private boolean hasResigned;
    private boolean hasEnded;
    private volatile Standing standing = Standing.NO_QUORUM;
    private Optional<CompletableFuture<Void>> stopping = Optional.empty();

    /// An event, and the buffer that backs its data.
    private record Arrival(RaftEvent event, ByteBuf bytes) {}

    /// @param state the store for the election state
    /// @param effectsElsewhere executes all effects except [RaftEffect.Persist] and [RaftEffect.Flush]
    /// @param onFailure receives the failure that has stopped this replica
    RaftDriver(
            Raft raft,
            QuorumStateStore state,
            MetadataLog log,
            Shard shard,
            Background background,
            Consumer<RaftEffect> effectsElsewhere,
            Consumer<Throwable> onFailure) {
        this.raft = raft;
        this.state = state;
        this.shard = shard;
        this.background = background;
        this.effectsElsewhere = effectsElsewhere;
        this.onFailure = onFailure;
        this.flush = new MetadataFlush(log, shard, background, new Flushes());
        this.diskSpace = new DiskSpaceWaiter(shard, LOG);
    }

    void start() {
        try {
            effects.addAll(raft.start(shard.monotonicMs()));
        } catch (RuntimeException e) {
            // A sole voter starts by appending its leader change record, which fails on a full disk.
            fail(e);
            return;
        }
        goOn();
    }

    void offer(RaftEvent event) {
        offer(event, BufferRecords.EMPTY.buffer());
    }

    /// @param bytes the buffer that backs the event; retained until the event is processed
    void offer(RaftEvent event, ByteBuf bytes) {
        if (hasEnded) {
            return;
        }
        bytes.retain();
        arrivals.addLast(new Arrival(event, bytes));
        if (!isWorking) {
            isWorking = true;
            goOn();
        }
    }

    /// Processes effects and events until none are left, or until it must wait for the disk.
    private void goOn() {
        try {
            while (!effects.isEmpty() || !arrivals.isEmpty()) {
                RaftEffect effect = effects.pollFirst();
                if (effect == null) {
                    take(arrivals.removeFirst());
                } else if (effect instanceof RaftEffect.Persist(ElectionState election)) {
                    if (!(effects.peekFirst() instanceof RaftEffect.Persist)) {
                        persist(election);
                        return;
                    }
                } else if (effect instanceof RaftEffect.Flush) {
                    flush.want();
                } else {
                    effectsElsewhere.accept(effect);
                }
            }
            isWorking = false;
            diskSpace.found();
            if (!hasEnded) {
                requestTick();
                flush.begin();
            }
            endWhenIdle();
        } catch (DiskFullException e) {
            diskSpace.await(e, this::goOn);
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private void take(Arrival arrival) {
        try {
            effects.addAll(raft.on(arrival.event(), shard.monotonicMs()));
            standing = raft.standing();
        } finally {
            arrival.bytes().release();
        }
    }

    private void persist(ElectionState election) {
        background
                .flush(shard, () -> {
                    state.write(election);
                    return election;
                })
                .whenComplete((_, error) -> {
                    if (error == null) {
                        goOn();
                    } else if (error instanceof DiskFullException full) {
                        diskSpace.await(full, () -> persist(election));
                    } else {
                        fail(error);
                    }
                });
    }

    private void requestTick() {
        long dueMs = raft.nextDeadlineMs();
        if (dueMs == timerAtMs) {
            return;
        }
        cancelTick();
        timerAtMs = dueMs;
        if (dueMs != Long.MAX_VALUE) {
            timer = shard.schedule(dueMs - shard.monotonicMs(), () -> {
                timerAtMs = Long.MAX_VALUE;
                offer(new RaftEvent.Tick());
            });
        }
    }

    private void cancelTick() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /// Handles the outcomes of metadata log flushes.
    private final class Flushes implements MetadataFlush.Listener {
        @Override
        public void flushed(long end) {
            offer(new RaftEvent.Flushed(end));
            endWhenIdle();
        }

        @Override
        public void failed(Throwable error) {
            fail(error);
        }

        @Override
        public void postponed() {
            endWhenIdle();
        }
    }

    /// Returns the standing after the last event; callable from any thread.
    Standing standing() {
        return standing;
    }

    // --- closing

    /// Whether this replica has stopped or failed.
    boolean hasEnded() {
        return hasEnded;
    }

    /// Stops this replica immediately, and reports the failure.
    void fail(Throwable error) {
        if (!hasEnded) {
            end();
            onFailure.accept(error);
        }
        endWhenIdle();
    }

    /// Stops this replica once a running flush has ended. A leader resigns first, so that no node waits for it.
    CompletionStage<Void> stop() {
        var stopped = new CompletableFuture<Void>();
        stopping = Optional.of(stopped);
        endWhenIdle();
        return stopped;
    }

    private void endWhenIdle() {
        if (stopping.isEmpty() || flush.isUnderWay()) {
            return;
        }
        if (hasEnded) {
            stopping.get().complete(null);
        } else if (!isWorking && !hasResigned) {
            hasResigned = true;
            offer(new RaftEvent.Resign());
        } else if (!isWorking) {
            end();
            stopping.get().complete(null);
        }
    }

    private void end() {
        hasEnded = true;
        standing = Standing.NO_QUORUM;
        flush.stop();
        cancelTick();
    }
}
