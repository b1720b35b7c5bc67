package io.highwater.outbox.housekeeping;

import io.highwater.outbox.Inbox;
import java.time.Clock;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Creates the outbox's next days, drops those the relay has left behind, forgets old inbox entries.
///
/// @deprecated [CleanupJob] does this hourly, and when it is called.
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

    /// Deletes the inbox entries that are older than their retention, and returns how many they were.
    public int forgetOldMessages() {
        return Math.toIntExact(inbox.deleteAll());
    }
}
