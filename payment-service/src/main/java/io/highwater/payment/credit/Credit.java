package io.highwater.payment.credit;

import io.highwater.contracts.Topics;
import io.highwater.contracts.payments.CreditChanged;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.persistence.Aggregate;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/// A customer's credit, in cents. Change it only after locking it with [CreditRepository#findForUpdate]. Database
/// constraints reject inconsistent amounts.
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

    /// Creates a credit with nothing authorized or captured.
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

    /// Returns the limit for the sum of the authorized and captured amounts.
    public long limitCents() {
        return limitCents;
    }

    /// Returns the amount that is authorized and not yet captured.
    public long authorizedCents() {
        return authorizedCents;
    }

    /// Returns the amount that is captured and not refunded.
    public long capturedCents() {
        return capturedCents;
    }

    /// Returns the unused credit, which is negative if the limit was lowered below the amount in use.
    public long availableCents() {
        return limitCents - authorizedCents - capturedCents;
    }

    public boolean covers(long amountCents) {
        return amountCents <= availableCents();
    }

    /// Returns the time of the last request to set the limit that this database has stored.
    Instant limitSetAt() {
        return limitSetAt;
    }

    void limitTo(long cents, Instant now) {
        limitCents = cents;
        limitSetAt = now;
    }

    /// Adds an amount to the total for this payment state, ignoring the limit. A negative amount subtracts.
    void book(Payment.State state, long amountCents) {
        switch (state) {
            case AUTHORIZED -> authorizedCents += amountCents;
            case CAPTURED -> capturedCents += amountCents;
            case DECLINED, VOIDED, REFUNDED -> {}
        }
    }

    /// Returns a `CreditChanged` event with the current amounts.
    OutboxMessage changed() {
        return OutboxMessage.of(
                Topics.PAYMENT_EVENTS, userId, new CreditChanged(userId, limitCents, authorizedCents, capturedCents));
    }

    void authorize(long amountCents) {
        authorizedCents += amountCents;
    }

    /// Releases an authorized amount.
    void release(long amountCents) {
        authorizedCents -= amountCents;
    }

    void capture(long amountCents) {
        authorizedCents -= amountCents;
        capturedCents += amountCents;
    }

    void refund(long amountCents) {
        capturedCents -= amountCents;
    }
}
