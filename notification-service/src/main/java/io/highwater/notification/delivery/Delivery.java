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

/// One message on one channel. Applies the result of each attempt; [DeliveryStatus] shows the state machine.
@Entity
@Table(name = "delivery")
@SqlResultSetMapping(
        name = "Delivery.due",
        entities = @EntityResult(entityClass = Delivery.class),
        columns = @ColumnResult(name = "preferences_version", type = Long.class))
public class Delivery extends Aggregate<UUID> {
    /// The cause prefix of configuration errors, by which an operator can select all affected deliveries.
    private static final String OUR_SET_UP = "our set-up: ";

    /// The delivery id, which is also the idempotency key for the provider.
    @Id
    private UUID id;

    @Embedded
    private Notification notification;

    @Enumerated(EnumType.STRING)
    private DeliveryStatus status;

    private int attempts;

    /// Whether the outcome of the last attempt is unknown, so the message may have been sent.
    private boolean inDoubt;

    /// The earliest time of the next attempt; meaningless once the delivery has ended.
    private Instant dueAt;

    /// The attempt count at the time the delivery was last postponed.
    @SuppressWarnings("UnusedVariable") // DeliveryRepository.endQuietHours reads the column.
    private int putOffAfter;

    /// The number of attempts before the last redrive, which do not count towards the maximum.
    private int forgiven;

    /// The lease of the process that is attempting the delivery; null if there is none.
    @Embedded
    private @Nullable Lease lease;

    @Transient
    private boolean cutOff;

    /// The attempts, oldest first. It is a set so that Hibernate inserts only the new elements.
    @ElementCollection
    @CollectionTable(name = "delivery_attempt", joinColumns = @JoinColumn(name = "delivery_id"))
    @SQLOrder("number")
    private Set<Attempt> history;

    /// For JPA.
    protected Delivery() {}

    /// Creates a pending delivery that is due immediately.
    public Delivery(UUID id, Notification notification) {
        this.id = id;
        this.notification = notification;
        this.status = DeliveryStatus.PENDING;
        this.dueAt = notification.createdAt();
        this.history = new LinkedHashSet<>();
    }

    // ---- attempts

    /// Reserves the delivery for one attempt.
    public void lease(Lease next) {
        cutOff = lease != null;
        lease = next;
    }

    /// Whether the previous lease expired without a stored outcome, after a crash or a long database outage.
    public boolean wasCutOff() {
        return cutOff;
    }

    /// Releases the lease and moves the due time, without counting an attempt.
    public void postpone(Instant until) {
        dueAt = until;
        putOffAfter = attempts;
        lease = null;
    }

    /// Applies a changed address or language and releases the lease. The delivery stays due; no attempt is counted.
    public void update(Notification current) {
        notification = current;
        lease = null;
    }

    /// Ends the delivery as undeliverable, because the user has opted out.
    public void drop(String reason, Instant now) {
        requireOpen();
        end(DeliveryStatus.UNDELIVERABLE, Outcome.PERMANENT, Attempt.DROPPED + reason, now);
    }

    /// Applies the result of looking up the attempt in doubt. A permanent failure does not apply to the user's new
    /// address, so it only resolves the doubt and makes the delivery due at once.
    public void onLookUp(SendResult result, Instant now, RetryPolicy retries) {
        requireOpen();
        if (result instanceof SendResult.Permanent(String cause)) {
            addAttempt(Outcome.RETRYABLE, cause, now);
            dueAt = now;
        } else {
            on(result, now, retries);
        }
    }

    /// Records an attempt with the provider's result, and changes the status accordingly.
    ///
    /// @throws IllegalStateException if the status is neither `PENDING` nor `RETRYING`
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

    /// Applies a delivery receipt, which resolves its attempt's doubt. A reported failure counts as a rejected
    /// call. A receipt that overtakes the provider's response ends the lease, so the response is ignored.
    ///
    /// @param attempt the number of the attempt that sent the message, or [DeliveryReceiptListener#LATEST_ATTEMPT]
    /// @return false if the receipt adds no information, and the delivery is unchanged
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
            status = DeliveryStatus.PARKED; // Only an operator may resume a parked delivery.
        }
        // A later attempt may have sent another copy, so the delivery stays in doubt.
        inDoubt = reported < latest && status.isDeadLetter();
        return true;
    }

    private boolean isNews(int attempt, SendResult result) {
        if (result instanceof SendResult.Sent) {
            return inDoubt || (status.isDeadLetter() && lease == null);
        }
        return (status == DeliveryStatus.SENT || inDoubt || lease != null) && !hasFailedSince(attempt);
    }

    /// Whether this or a later attempt has definitely failed, which makes a failure receipt for it obsolete.
    private boolean hasFailedSince(int attempt) {
        return history.stream()
                .filter(each -> each.number() >= attempt)
                .anyMatch(each -> each.outcome() != Outcome.SENT && each.outcome() != Outcome.UNKNOWN);
    }

    /// Records an attempt whose process ended before the outcome was stored. The delivery is retried without being
    /// dead-lettered, since nothing indicates a provider failure.
    ///
    /// @param settledAfter how long to wait until a lookup at the provider is reliable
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
            history = new LinkedHashSet<>(); // Otherwise JPA would load the empty set before adding to it.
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

    /// Moves a dead-lettered delivery to `RETRYING`, so that the dead letter worker attempts it at `due`.
    ///
    /// @return false if the delivery has another status, and is unchanged
    public boolean scheduleRetry(Instant due) {
        if (status != DeliveryStatus.DEAD_LETTERED) {
            return false;
        }
        status = DeliveryStatus.RETRYING;
        dueAt = due;
        return true;
    }

    // ---- accessors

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

    /// Returns the attempts so far, oldest first.
    public List<Attempt> history() {
        return List.copyOf(history);
    }

    public Optional<Lease> lease() {
        return Optional.ofNullable(lease);
    }
}
