package io.highwater.payment.credit;

import io.highwater.outbox.persistence.WithoutFlush;
import jakarta.persistence.LockModeType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/// Stores and finds payments.
public interface PaymentRepository extends Repository<Payment, UUID> {
    Payment save(Payment payment);

    Optional<Payment> findById(UUID sagaId);

    Optional<Payment> findByOrderId(UUID orderId);

    /// Finds an order's payment, and locks it until the transaction ends.
    default Optional<Payment> findForUpdate(UUID orderId) {
        return findWrittenForUpdate(orderId).or(() -> findLockedByOrderId(orderId));
    }

    @WithoutFlush
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT p FROM Payment p WHERE p.orderId = :orderId")
    Optional<Payment> findWrittenForUpdate(UUID orderId);

    /// Finds and locks the payments of these orders, sorted by order id.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<Payment> findByOrderIdInOrderByOrderId(Collection<UUID> orderIds);

    /// Finds and locks a payment after a flush, so it includes one that this transaction has added.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Payment> findLockedByOrderId(UUID orderId);
}
