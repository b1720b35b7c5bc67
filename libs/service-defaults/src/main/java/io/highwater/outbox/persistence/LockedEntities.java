package io.highwater.outbox.persistence;

import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.hibernate.LockMode;
import org.hibernate.Session;

/// Finds the entities that the current transaction has write-locked or added, without a query. A listener with
/// `PreparesBatches` locks the rows of its whole batch, so its handlers check here before they query. Each call scans
/// the whole persistence context.
///
/// Do not use it after a rollback to a savepoint: PostgreSQL then releases later locks without Hibernate noticing.
///
/// Thread-safety: any thread, inside a transaction.
public final class LockedEntities {
    private final EntityManager entityManager;

    /// @param entityManager Spring's shared entity manager proxy
    public LockedEntities(EntityManager entityManager) {
        this.entityManager = entityManager;
    }

    /// @param type the exact entity class; subclasses are not found
    public <E> Optional<E> find(Class<E> type, Predicate<? super E> condition) {
        return findAll(type, condition).stream().findAny();
    }

    /// Returns all matches of [#find], in no particular order.
    public <E> List<E> findAll(Class<E> type, Predicate<? super E> condition) {
        var session = entityManager.unwrap(Session.class);
        // Hibernate 7.4 throws a NullPointerException when it lists an empty persistence context.
        if (session.getStatistics().getEntityCount() == 0) {
            return List.of();
        }
        return session.getManagedEntities(type).stream()
                .filter(entity -> entity != null && condition.test(entity))
                .filter(entity -> session.contains(entity)
                        && !session.getCurrentLockMode(entity).lessThan(LockMode.PESSIMISTIC_WRITE))
                .toList();
    }
}
