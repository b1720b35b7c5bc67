package io.highwater.listeners.internal.transaction;

import jakarta.persistence.EntityManager;
import java.util.List;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/// Acts on the entity managers of the current transaction, and does nothing in an application without JPA.
final class PersistenceContexts {
    private static final boolean HAS_JPA = ClassUtils.isPresent(
            "org.springframework.orm.jpa.EntityManagerHolder", PersistenceContexts.class.getClassLoader());

    private PersistenceContexts() {}

    static void flushAndClear() {
        if (HAS_JPA) {
            for (var entityManager : Jpa.joined()) {
                entityManager.flush();
                entityManager.clear();
            }
        }
    }

    static void rollback() {
        if (HAS_JPA) {
            for (var entityManager : Jpa.joined()) {
                entityManager.getTransaction().rollback();
            }
        }
    }

    /// A separate class, so that it is loaded only in applications that have JPA.
    private static final class Jpa {
        static List<EntityManager> joined() {
            return TransactionSynchronizationManager.getResourceMap().values().stream()
                    .filter(EntityManagerHolder.class::isInstance)
                    .map(holder -> ((EntityManagerHolder) holder).getEntityManager())
                    .filter(EntityManager::isJoinedToTransaction)
                    .toList();
        }
    }
}
