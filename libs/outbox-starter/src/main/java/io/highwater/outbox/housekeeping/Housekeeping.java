package io.highwater.outbox.housekeeping;

import io.highwater.outbox.Inbox;
import java.time.Clock;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Creates upcoming outbox partitions, drops old ones that the relay has published, and deletes old inbox rows.
///
/// @deprecated [CleanupJob] does this hourly and on demand.
@Deprecated
public final class Housekeeping {
    private final OutboxUpkeep outbox;
    private final Expiry inbox;

    public Housekeeping(OutboxDays days, JdbcClient jdbc, HousekeepingSettings settings, Clock clock) {
        this(
                new OutboxUpkeep(days, settings.outboxRetention(), clock),
                new Inbox(jdbc).expiry(settings.inboxRetention(), clock));
    }

    public Housekeeping(OutboxUpkeep outbox, Expiry inbox) {
        this.outbox = outbox;
        this.inbox = inbox;
    }

    public void run() {
        outbox.run();
        inbox.run();
    }

    /// Deletes the inbox rows that are older than their retention, and returns their number.
    public int forgetOldMessages() {
        return Math.toIntExact(inbox.deleteAll());
    }
}
