package io.highwater.broker.server.net;

import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/// Limits one listener's TLS handshakes to a third of a shard's time, and queues the rest. Each costs a signature, and
/// any unauthenticated client can start one.
///
/// Thread-safety: none; owned by its shard.
final class HandshakeThrottle {
    private static final int TIME_PER_WORK = 3;

    /// The time that handshakes may use in a burst after an idle period.
    private static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(300);

    /// The maximum time charged for a step. A longer one has loaded classes or was preempted.
    private static final long LONGEST_STEP_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Shard shard;
    private final Runnable onDelay;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private final Pause pause;
    private long freeAtNs;

    /// @param onDelay called for each step that has to wait
    HandshakeThrottle(Shard shard, Runnable onDelay) {
        this.shard = shard;
        this.onDelay = onDelay;
        this.pause = new Pause(shard);
        this.freeAtNs = shard.nanoTime() - BURST_NS;
    }

    /// Runs one step of a handshake, now or later.
    ///
    /// @param isUnderWay whether the handshake has already run a step, which gives it priority
    void run(Runnable step, boolean isUnderWay) {
        if (isUnderWay) {
            waiting.addFirst(step);
        } else {
            waiting.addLast(step);
        }
        if (pause.isOn()) {
            onDelay.run();
        } else {
            proceed();
        }
    }

    private void proceed() {
        while (!waiting.isEmpty()) {
            long beginNs = shard.nanoTime();
            if (freeAtNs - beginNs > 0) {
                pause.take(TimeUnit.NANOSECONDS.toMillis(freeAtNs - beginNs) + 1, this::proceed);
                return;
            }
            waiting.removeFirst().run();
            long tookNs = Math.min(shard.nanoTime() - beginNs, LONGEST_STEP_NS);
            freeAtNs = beginNs + Math.max(freeAtNs - beginNs, -BURST_NS) + TIME_PER_WORK * tookNs;
        }
    }
}
