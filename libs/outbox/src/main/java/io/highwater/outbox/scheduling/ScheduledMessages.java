package io.highwater.outbox.scheduling;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The operator's view of an application's scheduled messages, as a bean. It covers those of all instances,
/// and with tenants only the current one's.
///
/// An action joins the caller's transaction, if there is one, and is audited in it. It throws a
/// [ScheduleRefusedException] if the message has been sent or cancelled meanwhile.
public interface ScheduledMessages {
    /// @param nextCursor selects the next page; null on the last one
    record Page(List<ScheduledMessage> messages, @Nullable String nextCursor) {}

    /// @param action `PAUSE`, `RESUME`, `SEND_NOW` or `CANCEL`
    /// @param message the name of the message, or else its type
    record AuditEntry(Instant takenAt, String action, long id, String message, String operator, String reason) {}

    /// Returns a page of the messages that have not ended, sorted by due time unless the query has a name.
    ///
    /// @throws IllegalArgumentException if the cursor is not one that a page has returned
    Page list(ScheduleQuery query);

    Optional<ScheduledMessage> find(long id);

    Optional<ScheduledMessage> find(String name);

    /// Holds the message back, even after its due time. A recurring schedule stays paused when it is appended again.
    void pause(long id, ScheduleRequest request);

    /// Ends a pause. A message that became due is sent, but a recurring schedule skips all that is due.
    void resume(long id, ScheduleRequest request);

    /// Sends the message, even a paused one. A recurring schedule sends an extra message, and is otherwise unchanged.
    void sendNow(long id, ScheduleRequest request);

    /// Ends the message without sending it. This is refused for a schedule that this instance declares, because its
    /// next start would bring it back.
    void cancel(long id, ScheduleRequest request);

    /// Returns the latest 20 actions, the newest first.
    List<AuditEntry> audit();
}
