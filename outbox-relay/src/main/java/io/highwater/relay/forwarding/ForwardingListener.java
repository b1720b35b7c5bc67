package io.highwater.relay.forwarding;

import io.highwater.router.internal.OutboxRow;
import java.time.Instant;
import java.util.SortedMap;

/// Receives the forwarding events of one source, on the engine's thread.
public interface ForwardingListener {
    /// Called when the broker has acknowledged a row that was written at `created`.
    void sent(Instant created);

    /// Called when the broker has acknowledged the row.
    default void sent(OutboxRow row) {
        sent(row.created());
    }

    /// Called when a row has been quarantined.
    void quarantined(QuarantineCause.Reason reason);

    /// Called when a batch was read whose oldest row was written at `oldest`; {@link #settled} follows.
    void pending(Instant oldest);

    /// Called when all rows read so far are acknowledged. The offset may not be on disk yet.
    void settled();

    /// Called repeatedly while the batch in flight waits for the broker.
    void waits(String reason);

    /// Called when the topics whose rows are [held][HeldRows] have changed.
    ///
    /// @param problems a sentence for each such topic
    void holds(SortedMap<String, String> problems);

    /// Called when the broker has accepted a record, which ends any wait.
    void resumes();
}
