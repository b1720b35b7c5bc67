package io.highwater.inventory.stock;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/// Stores and finds reservations, by saga or by order.
public interface ReservationRepository extends Repository<Reservation, UUID> {
    Reservation save(Reservation reservation);

    Optional<Reservation> findByOrderId(UUID orderId);

    /// Finds an order's reservation, and locks it until the transaction ends.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT r FROM Reservation r WHERE r.orderId = :orderId")
    Optional<Reservation> findForUpdate(UUID orderId);
}
