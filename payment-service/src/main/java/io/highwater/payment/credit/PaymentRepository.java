package io.highwater.payment.credit;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/// Stores and finds payments.
public interface PaymentRepository extends Repository<Payment, UUID> {
    Payment save(Payment payment);

    Optional<Payment> findByOrderId(UUID orderId);

    /// Finds an order's payment, and locks it until the transaction ends.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT p FROM Payment p WHERE p.orderId = :orderId")
    Optional<Payment> findForUpdate(UUID orderId);
}
