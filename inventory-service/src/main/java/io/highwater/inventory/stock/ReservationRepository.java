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

    /// Reads for changing: no other transaction changes it until this one ends.
    default Optional<Reservation> findForUpdate(UUID orderId) {
        return findWrittenForUpdate(orderId).or(() -> findLockedByOrderId(orderId));
    }

    @WithoutFlush
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT r FROM Reservation r WHERE r.orderId = :orderId")
    Optional<Reservation> findWrittenForUpdate(UUID orderId);

    /// Those that exist, locked in the order of their orders' ids.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<Reservation> findByOrderIdInOrderByOrderId(Collection<UUID> orderIds);

    /// Also finds one that this transaction has added.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Reservation> findLockedByOrderId(UUID orderId);
}
