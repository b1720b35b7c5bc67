package io.highwater.payment.credit;

import io.highwater.contracts.Topics;
import io.highwater.contracts.payments.CreditChanged;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.persistence.Aggregate;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/// A customer's credit, in whole cents. Changed only when read by [CreditRepository#findForUpdate]; the database
/// refuses what does not add up.
@Entity
@Table(name = "customer")
public class Credit extends Aggregate<String> {
    @Id
    private String userId;

    private long limitCents;
    private Instant limitSetAt = Instant.EPOCH;
    private long authorizedCents;
    private long capturedCents;

    /// For JPA.
    protected Credit() {}

    /// A customer who has spent nothing.
    public Credit(String userId, long limitCents) {
        this.userId = userId;
        this.limitCents = limitCents;
    }

    @Override
    public String getId() {
        return userId;
    }

    public String userId() {
        return userId;
    }

    /// How much may be held and taken together.
    public long limitCents() {
        return limitCents;
    }

    /// Held for orders.
    public long authorizedCents() {
        return authorizedCents;
    }

    /// Taken.
    public long capturedCents() {
        return capturedCents;
    }

    /// Free to spend; below zero when the limit was lowered since.
    public long availableCents() {
        return limitCents - authorizedCents - capturedCents;
    }

    public boolean covers(long amountCents) {
        return amountCents <= availableCents();
    }

    /// When a request last set the limit in this database.
    Instant limitSetAt() {
        return limitSetAt;
    }

    void limitTo(long cents, Instant now) {
        limitCents = cents;
        limitSetAt = now;
    }

    /// Adds what a payment in this state holds or has taken, whatever the limit is. A negative amount removes it.
    void book(Payment.State state, long amountCents) {
        switch (state) {
            case AUTHORIZED -> authorizedCents += amountCents;
            case CAPTURED -> capturedCents += amountCents;
            case DECLINED, VOIDED, REFUNDED -> {}
        }
    }

    /// The event with its current numbers.
    OutboxMessage changed() {
        return OutboxMessage.of(
                Topics.PAYMENT_EVENTS, userId, new CreditChanged(userId, limitCents, authorizedCents, capturedCents));
    }

    void authorize(long amountCents) {
        authorizedCents += amountCents;
    }

    /// Releases an amount that was held.
    void release(long amountCents) {
        authorizedCents -= amountCents;
    }

    /// Takes an amount that was held.
    void capture(long amountCents) {
        authorizedCents -= amountCents;
        capturedCents += amountCents;
    }

    /// Pays back an amount that was taken.
    void refund(long amountCents) {
        capturedCents -= amountCents;
    }
}
