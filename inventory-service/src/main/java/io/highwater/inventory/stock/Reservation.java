package io.highwater.inventory.stock;

import io.highwater.outbox.persistence.Aggregate;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.MapKeyColumn;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.hibernate.annotations.Fetch;
import org.hibernate.annotations.FetchMode;

/// The stock reservation of an order. A rejected or blocked reservation is stored too, without quantities.
@Entity
public class Reservation extends Aggregate<UUID> {
    /// ```
    /// (none) ──reserve──▶ RESERVED ──ship──▶ SHIPPED ──take back──▶ RETURNED
    ///    │                   └────release──▶ RELEASED
    ///    ├──reserve, too little─▶ REJECTED
    ///    └──release─────────────▶ RELEASED (blocks a reservation that arrives later)
    /// ```
    public enum State {
        RESERVED,
        REJECTED,
        RELEASED,
        SHIPPED,
        RETURNED
    }

    @Id
    private UUID sagaId;

    private UUID orderId;

    @Enumerated(EnumType.STRING)
    private State state;

    private Instant changedAt;

    @ElementCollection(fetch = FetchType.EAGER)
    @Fetch(FetchMode.SELECT)
    @CollectionTable(name = "reservation_line", joinColumns = @JoinColumn(name = "saga_id"))
    @MapKeyColumn(name = "sku")
    @Column(name = "quantity")
    private Map<String, Integer> quantities;

    /// For JPA.
    protected Reservation() {}

    Reservation(UUID sagaId, UUID orderId, State state, Map<String, Integer> quantities, Instant now) {
        this.sagaId = sagaId;
        this.orderId = orderId;
        this.state = state;
        this.quantities = Map.copyOf(quantities);
        this.changedAt = now;
    }

    void transitionTo(State next, Instant now) {
        state = next;
        changedAt = now;
    }

    void copy(Reservation other) {
        quantities = new HashMap<>(other.quantities);
        transitionTo(other.state, other.changedAt);
    }

    /// Returns the quantity of an item if the reservation is in the given state, otherwise 0.
    int piecesIn(State wanted, String sku) {
        return state == wanted ? quantities.getOrDefault(sku, 0) : 0;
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

    public State state() {
        return state;
    }

    /// Returns the quantities by SKU; empty for a reservation that was rejected or blocked.
    public Map<String, Integer> quantities() {
        return Map.copyOf(quantities);
    }
}
