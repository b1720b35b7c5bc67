package io.highwater.order.ordering;

import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/// Stores and finds orders. Their ids are time-ordered.
public interface OrderRepository extends Repository<Order, UUID> {
    Order save(Order order);

    Optional<Order> findById(UUID id);

    /// Returns the existing orders with these ids, unsorted.
    List<Order> findAllById(Iterable<UUID> ids);

    /// Returns those of these orders whose saga has ended, unsorted. An array keeps this one statement for any number.
    @NativeQuery("SELECT * FROM orders WHERE id = ANY (:ids) AND status NOT IN ('PENDING', 'CONFIRMED')")
    List<Order> findShippedOrRejected(UUID[] ids);

    /// Finds an order, and locks it until the transaction ends.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT o FROM Order o WHERE o.id = :id")
    Optional<Order> findForUpdate(UUID id);

    /// Returns the orders older than `before`, newest first.
    List<Order> findByIdLessThanOrderByIdDesc(UUID before, Limit limit);

    /// Returns a customer's orders older than `before`, newest first.
    List<Order> findByUserIdAndIdLessThanOrderByIdDesc(String userId, UUID before, Limit limit);

    /// Returns the orders in a status that are older than `before`, newest first.
    @Query("SELECT o FROM Order o WHERE o.state.status = :status AND o.id < :before ORDER BY o.id DESC")
    List<Order> findInStatus(OrderStatus status, UUID before, Limit limit);

    /// Returns the orders older than `before`, newest first, whose id ends with these six characters. One order in
    /// 16 million matches.
    @NativeQuery("SELECT * FROM orders WHERE right(CAST(id AS text), 6) = :shortId AND id < :before ORDER BY id DESC")
    List<Order> findByShortId(String shortId, UUID before);

    /// Returns a customer's orders in a status that are older than `before`, newest first.
    @Query("""
        SELECT o FROM Order o WHERE o.userId = :userId AND o.state.status = :status AND o.id < :before
        ORDER BY o.id DESC\
        """)
    List<Order> findOfUserInStatus(String userId, OrderStatus status, UUID before, Limit limit);
}
