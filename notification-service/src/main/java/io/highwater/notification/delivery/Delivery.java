package io.highwater.notification.delivery;

import io.highwater.notification.channel.DeliveryReceiptListener;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.delivery.Attempt.Outcome;
import io.highwater.outbox.persistence.Aggregate;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.ColumnResult;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityResult;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.SqlResultSetMapping;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hibernate.annotations.SQLOrder;
import org.jspecify.annotations.Nullable;

/// One message on one channel: decides what an attempt's result means. [DeliveryStatus] shows the states.
@Entity
@Table(name = "delivery")
@SqlResultSetMapping(
        name = "Delivery.due",
        entities = @EntityResult(entityClass = Delivery.class),
        columns = @ColumnResult(name = "preferences_version", type = Long.class))
public class Delivery extends Aggregate<UUID> {
    /// Begins the cause of what waits for us, so that an operator can select all of it.
    private static final String OUR_SET_UP = "our set-up: ";

    /// Also the idempotency key towards the provider.
    @Id
    private UUID id;

    @Embedded
    private Notification notification;

    @Enumerated(EnumType.STRING)
    private DeliveryStatus status;

    /// How many were made.
    private int attempts;

    /// Whether the last attempt may have gone out without our knowing.
    private boolean inDoubt;

    /// Earliest time of the next attempt; without meaning once the delivery has ended.
    private Instant dueAt;

    /// How many attempts it had when it was last put off.
    @SuppressWarnings("UnusedVariable") // DeliveryRepository.endQuietHours reads the column.
    private int putOffAfter;

    /// Attempts that do not count any more, because an operator redrove the delivery.
    private int forgiven;

    /// Held by the process that attempts it now; null when none does.
    @Embedded
    private @Nullable Lease lease;

    @Transient
    private boolean cutOff;

    /// The oldest first. A set, because only what is new in it is written.
    @ElementCollection
    @CollectionTable(name = "delivery_attempt", joinColumns = @JoinColumn(name = "delivery_id"))
    @SQLOrder("number")
    private Set<Attempt> history;

    /// For JPA.
    protected Delivery() {}

    /// A delivery that is due at once.
    public Delivery(UUID id, Notification notification) {
        this.id = id;
        this.notification = notification;
        this.status = DeliveryStatus.PENDING;
        this.dueAt = notification.createdAt();
        this.history = new LinkedHashSet<>();
    }

    // ---- attempts

    /// Reserves it for one attempt.
    public void lease(Lease next) {
        cutOff = lease != null;
        lease = next;
    }

    /// Whether the lease before this one ran out without an outcome: its process ended, or lost the database for too
    /// long.
    public boolean wasCutOff() {
        return cutOff;
    }

    /// The attempt was not made, and does not count.
    public void postpone(Instant until) {
        dueAt = until;
        putOffAfter = attempts;
        lease = null;
    }

    /// The user has another address or language by now. No attempt was made, and the delivery stays due.
    public void update(Notification current) {
        notification = current;
        lease = null;
    }

    /// The user does not want it any more.
    public void drop(String reason, Instant now) {
        requireOpen();
        end(DeliveryStatus.UNDELIVERABLE, Outcome.PERMANENT, Attempt.DROPPED + reason, now);
    }

    /// The provider was only asked about the attempt in doubt. A refusal says nothing about the user's new address, so
    /// it just ends the doubt.
    public void onLookUp(SendResult result, Instant now, RetryPolicy retries) {
        requireOpen();
        if (result instanceof SendResult.Permanent(String cause)) {
            addAttempt(Outcome.RETRYABLE, cause, now);
            dueAt = now;
        } else {
            on(result, now, retries);
        }
    }

    /// The provider was called.
    ///
    /// @throws IllegalStateException when no attempt was to be made in this state
    public void on(SendResult result, Instant now, RetryPolicy retries) {
        requireOpen();
        switch (result) {
            case SendResult.Sent _ -> end(DeliveryStatus.SENT, Outcome.SENT, "", now);
            case SendResult.Permanent(String cause) -> end(DeliveryStatus.UNDELIVERABLE, Outcome.PERMANENT, cause, now);
            case SendResult.Misconfigured(String cause) ->
                end(DeliveryStatus.PARKED, Outcome.MISCONFIGURED, OUR_SET_UP + cause, now);
            case SendResult.Retryable(String cause, Optional<Duration> retryAfter, Duration worthwhile) ->
                retryLater(Outcome.RETRYABLE, cause, retryAfter, worthwhile, now, retries);
            case SendResult.Unknown(String cause, Duration settledAfter) ->
                retryLater(Outcome.UNKNOWN, cause, Optional.of(settledAfter), Duration.ZERO, now, retries);
        }
    }

    /// The provider reports on a message that it had taken. A failure is no better than a refusal, and either result
    /// ends a doubt. A report that overtakes the provider's answer ends the lease, so the answer is not stored.
    ///
    /// @param attempt the one that sent the message, or [DeliveryReceiptListener#LATEST_ATTEMPT]
    /// @return false when the report says nothing new, and the delivery stays as it is
    public boolean onReceipt(int attempt, SendResult result, Instant now, RetryPolicy retries) {
        var latest = lease == null ? attempts : attempts + 1;
        var reported = attempt == DeliveryReceiptListener.LATEST_ATTEMPT ? latest : attempt;
        if (!isNews(reported, result)) {
            return false;
        }
        var before = status;
        if (before != DeliveryStatus.PENDING) {
            status = DeliveryStatus.RETRYING;
        }
        on(result, now, retries);
        if (before == DeliveryStatus.PARKED && !status.hasEnded()) {
            status = DeliveryStatus.PARKED; // It is in the hands of an operator.
        }
        // A later attempt may have sent another copy, so the provider is asked before the next one.
        inDoubt = reported < latest && status.isDeadLetter();
        return true;
    }

    private boolean isNews(int attempt, SendResult result) {
        if (result instanceof SendResult.Sent) {
            return inDoubt || (status.isDeadLetter() && lease == null);
        }
        return (status == DeliveryStatus.SENT || inDoubt || lease != null) && !hasFailedSince(attempt);
    }

    /// Then the fate of that attempt's message is known, and what has gone out since is another message.
    private boolean hasFailedSince(int attempt) {
        return history.stream()
                .filter(each -> each.number() >= attempt)
                .anyMatch(each -> each.outcome() != Outcome.SENT && each.outcome() != Outcome.UNKNOWN);
    }

    /// An attempt was cut off: its process ended before the outcome was stored. The next one is made in the
    /// delivery's own turn, since nothing says that the provider fails.
    ///
    /// @param settledAfter how long until the provider can tell whether the message went out
    public void onCutOff(Instant now, Duration settledAfter, RetryPolicy retries) {
        requireOpen();
        addAttempt(Outcome.UNKNOWN, "cut off before the outcome was stored", now);
        dueAt = now.plus(settledAfter);
        if (status == DeliveryStatus.RETRYING && retries.isLast(attempts - forgiven)) {
            status = DeliveryStatus.PARKED;
        }
    }

    private void end(DeliveryStatus end, Outcome outcome, String cause, Instant now) {
        addAttempt(outcome, cause, now);
        status = end;
    }

    private void retryLater(
            Outcome outcome,
            String cause,
            Optional<Duration> retryAfter,
            Duration worthwhile,
            Instant now,
            RetryPolicy retries) {
        addAttempt(outcome, cause, now);
        var counted = attempts - forgiven;
        dueAt = now.plus(retries.waitAfter(counted, retryAfter));
        if (status == DeliveryStatus.PENDING) {
            status = DeliveryStatus.DEAD_LETTERED;
        } else if (retries.isLast(counted)
                && !now.isBefore(notification.createdAt().plus(worthwhile))) {
            status = DeliveryStatus.PARKED;
        }
    }

    private void addAttempt(Outcome outcome, String cause, Instant now) {
        if (attempts == 0) {
            history = new LinkedHashSet<>(); // JPA would read the stored set, which is empty, before it adds to it.
        }
        attempts++;
        inDoubt = outcome == Outcome.UNKNOWN;
        history.add(new Attempt(attempts, now, outcome, cause));
        lease = null;
    }

    private void requireOpen() {
        if (status != DeliveryStatus.PENDING && status != DeliveryStatus.RETRYING) {
            throw new IllegalStateException("no attempt is made while " + status);
        }
    }

    // ---- the dead letter worker

    /// Hands the dead letter to the worker, which retries it when it is due.
    ///
    /// @return false when it is none any more, and stays as it is
    public boolean scheduleRetry(Instant due) {
        if (status != DeliveryStatus.DEAD_LETTERED) {
            return false;
        }
        status = DeliveryStatus.RETRYING;
        dueAt = due;
        return true;
    }

    // ---- to read

    @Override
    public UUID getId() {
        return id;
    }

    public Notification notification() {
        return notification;
    }

    public DeliveryStatus status() {
        return status;
    }

    public int attempts() {
        return attempts;
    }

    public boolean inDoubt() {
        return inDoubt;
    }

    public Instant dueAt() {
        return dueAt;
    }

    /// The attempts so far, the oldest first.
    public List<Attempt> history() {
        return List.copyOf(history);
    }

    public Optional<Lease> lease() {
        return Optional.ofNullable(lease);
    }
}
