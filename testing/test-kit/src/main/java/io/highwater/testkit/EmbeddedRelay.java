package io.highwater.testkit;

import io.highwater.testkit.internal.bridge.RunningRelay;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// The outbox relay in this JVM; see [EmbeddedBroker#startRelay(String, String, String)]. Thread-safe.
public final class EmbeddedRelay implements AutoCloseable {
    /// Start timeout. Slot creation waits for all open transactions, and the first start loads Debezium.
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final RunningRelay relay;
    private final Consumer<EmbeddedRelay> onClose;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ScheduledMessages scheduled;

    EmbeddedRelay(RunningRelay relay, ScheduledMessages scheduled, Consumer<EmbeddedRelay> onClose) {
        this.relay = relay;
        this.scheduled = scheduled;
        this.onClose = onClose;
    }

    void awaitStart() {
        if (!ConditionPoller.until(START_TIMEOUT, () -> relay.isStreaming() && relay.pendingRows() == 0)) {
            var status = relay.status();
            close();
            throw new IllegalStateException(
                    "The relay did not start within %s: %s".formatted(ConditionPoller.text(START_TIMEOUT), status));
        }
    }

    /// Waits until every committed row of the outbox table is in its topic or in `outbox_quarantine`.
    ///
    /// @throws AssertionError after the timeout
    public void awaitRelayed(Duration timeout) {
        if (!ConditionPoller.until(timeout, () -> relay.pendingRows() == 0)) {
            throw new AssertionError("%s rows of the outbox were not relayed within %s. Relay: %s"
                    .formatted(relay.pendingRows(), ConditionPoller.text(timeout), relay.status()));
        }
    }

    ScheduledMessages scheduledMessages() {
        return scheduled;
    }

    /// Stops the relay and drops its replication slot. Idempotent.
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            onClose.accept(this);
            relay.close();
        }
    }

    /// Returns the relay's state, the reason why it is waiting, and the number of rows sent.
    @Override
    public String toString() {
        return relay.status();
    }
}
