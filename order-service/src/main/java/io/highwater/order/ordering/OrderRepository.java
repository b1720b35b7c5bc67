package io.highwater.order.ordering;

import io.highwater.outbox.persistence.WithoutFlush;
import jakarta.persistence.LockModeType;
import java.util.Collection;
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

    /// Those of the orders that exist, in any order.
    List<Order> findAllById(Iterable<UUID> ids);

    /// Reads an order for changing: no other transaction changes it until this one ends.
    @WithoutFlush
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT o FROM Order o WHERE o.id = :id")
    Optional<Order> findForUpdate(UUID id);

    /// Those that exist, locked in the order of their ids.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<Order> findByIdInOrderById(Collection<UUID> ids);

    /// Newest first, only older ones than `before`.
    List<Order> findByIdLessThanOrderByIdDesc(UUID before, Limit limit);

    /// As [#findByIdLessThanOrderByIdDesc], of one customer.
    List<Order> findByUserIdAndIdLessThanOrderByIdDesc(String userId, UUID before, Limit limit);

    /// As [#findByIdLessThanOrderByIdDesc], in one status.
    @Query("SELECT o FROM Order o WHERE o.state.status = :status AND o.id < :before ORDER BY o.id DESC")
    List<Order> findInStatus(OrderStatus status, UUID before, Limit limit);

    /// As [#findByIdLessThanOrderByIdDesc], those whose id ends with these six characters: one order in 16 million.
    @NativeQuery("SELECT * FROM orders WHERE right(CAST(id AS text), 6) = :shortId AND id < :before ORDER BY id DESC")
    List<Order> findByShortId(String shortId, UUID before);

    /// As [#findInStatus], of one customer.
    @Query("""
        SELECT o FROM Order o WHERE o.userId = :userId AND o.state.status = :status AND o.id < :before
        ORDER BY o.id DESC\
        """)
    List<Order> findOfUserInStatus(String userId, OrderStatus status, UUID before, Limit limit);
}
