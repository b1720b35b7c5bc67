package io.highwater.inventory.stock;

import io.highwater.outbox.persistence.WithoutFlush;
import jakarta.persistence.LockModeType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/// Stores and finds reservations, by saga or by order.
public interface ReservationRepository extends Repository<Reservation, UUID> {
    Reservation save(Reservation reservation);

    Optional<Reservation> findById(UUID sagaId);

    Optional<Reservation> findByOrderId(UUID orderId);

    /// Finds an order's reservation, and locks it until the transaction ends.
    default Optional<Reservation> findForUpdate(UUID orderId) {
        return findWrittenForUpdate(orderId).or(() -> findLockedByOrderId(orderId));
    }

    @WithoutFlush
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT r FROM Reservation r WHERE r.orderId = :orderId")
    Optional<Reservation> findWrittenForUpdate(UUID orderId);

    /// Finds and locks the reservations of these orders, sorted by order id.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<Reservation> findByOrderIdInOrderByOrderId(Collection<UUID> orderIds);

    /// Finds and locks a reservation after a flush, so it includes one that this transaction has added.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Reservation> findLockedByOrderId(UUID orderId);
}
