package io.highwater.payment.credit;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/// Stores and finds the credit of customers.
public interface CreditRepository extends Repository<Credit, String> {
    Optional<Credit> findById(String userId);

    /// Finds a customer's credit, and locks it until the transaction ends. An unknown customer is created with
    /// `defaultLimitCents`.
    default Credit findForUpdate(String userId, long defaultLimitCents) {
        return findForUpdate(userId).orElseGet(() -> {
            createIfAbsent(userId, defaultLimitCents);
            return findForUpdate(userId).orElseThrow();
        });
    }

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT c FROM Credit c WHERE c.userId = :userId")
    Optional<Credit> findForUpdate(String userId);

    @Modifying
    @Query(nativeQuery = true, value = """
        INSERT INTO customer (user_id, limit_cents) VALUES (:userId, :limitCents) ON CONFLICT DO NOTHING\
        """)
    void createIfAbsent(String userId, long limitCents);
}
