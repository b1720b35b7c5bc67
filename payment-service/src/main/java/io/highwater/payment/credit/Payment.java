package io.highwater.payment.credit;

import io.highwater.outbox.persistence.Aggregate;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.UUID;

/// The amount that is authorized or captured for an order.
@Entity
public class Payment extends Aggregate<UUID> {
    /// ```
    /// (none) ──authorize──▶ AUTHORIZED ──capture──▶ CAPTURED ──refund──▶ REFUNDED
    ///    │                      └───────void────▶ VOIDED
    ///    ├──authorize, too much─▶ DECLINED
    ///    └──void────────────────▶ VOIDED (blocks an authorization that arrives later)
    /// ```
    public enum State {
        AUTHORIZED,
        DECLINED,
        CAPTURED,
        VOIDED,
        REFUNDED
    }

    @Id
    private UUID sagaId;

    private UUID orderId;
    private String userId;
    private long amountCents;

    @Enumerated(EnumType.STRING)
    private State state;

    private Instant changedAt;

    /// For JPA.
    protected Payment() {}

    /// @param userId empty for a payment that was voided before its authorization arrived
    Payment(UUID sagaId, UUID orderId, String userId, long amountCents, State state, Instant now) {
        if (amountCents < 0) {
            throw new IllegalArgumentException("amount must not be negative but is " + amountCents);
        }
        this.sagaId = sagaId;
        this.orderId = orderId;
        this.userId = userId;
        this.amountCents = amountCents;
        this.state = state;
        this.changedAt = now;
    }

    void transitionTo(State next, Instant now) {
        state = next;
        changedAt = now;
    }

    void copy(Payment other) {
        userId = other.userId;
        amountCents = other.amountCents;
        transitionTo(other.state, other.changedAt);
    }

    @Override
    public UUID getId() {
        return sagaId;
    }

    public UUID sagaId() {
        return sagaId;
    }

    public UUID orderId() {
        return orderId;
    }

    public String userId() {
        return userId;
    }

    public long amountCents() {
        return amountCents;
    }

    public State state() {
        return state;
    }
}
