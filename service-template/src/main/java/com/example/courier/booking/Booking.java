package com.example.courier.booking;

import io.highwater.outbox.persistence.Aggregate;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import java.util.UUID;

/// This service's booking for one order.
@Entity
public class Booking extends Aggregate<UUID> {
    public enum State {
        BOOKED,
        CANCELLED,
        COMPLETED
    }

    @Id
    private UUID orderId;

    @Enumerated(EnumType.STRING)
    private State state;

    /// For JPA.
    protected Booking() {}

    Booking(UUID orderId, State state) {
        this.orderId = orderId;
        this.state = state;
    }

    @Override
    public UUID getId() {
        return orderId;
    }

    public State state() {
        return state;
    }

    void changeTo(State next) {
        state = next;
    }
}
