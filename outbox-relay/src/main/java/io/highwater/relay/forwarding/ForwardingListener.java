package io.highwater.relay.forwarding;

import io.highwater.router.internal.OutboxRow;
import java.time.Instant;

/// Is told what happened to the rows of one source. Called on the engine's thread.
public interface ForwardingListener {
    /// The broker has acknowledged a row that was written at `created`.
    void sent(Instant created);

    /// The same, with the whole row.
    default void sent(OutboxRow row) {
        sent(row.created());
    }

    /// A row was quarantined.
    void quarantined(QuarantineCause.Reason reason);

    /// A batch was read whose oldest row was written at `oldest`; {@link #settled} ends it.
    void pending(Instant oldest);

    /// Everything that was read is acknowledged, and the position is on its way to disk.
    void settled();

    /// The batch in flight waits for the broker. Told again and again while it does.
    void waits(String reason);

    /// The batch in flight waits for a topic to be created. Told again and again while it does.
    void waitsForTopic(String topic);

    /// The broker has taken a record.
    void resumes();
}
