package io.highwater.outbox.internal.transaction;

import jakarta.persistence.EntityManager;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionImplementor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/// Keeps a thread from holding a connection while it waits for other threads' transactions. A few such waits would take
/// the whole pool from the work that they wait for.
public final class ThreadConnections {
    private static final boolean HAS_HIBERNATE = Stream.of(
                    "org.springframework.orm.jpa.EntityManagerHolder", "org.hibernate.Session")
            .allMatch(name -> ClassUtils.isPresent(name, ThreadConnections.class.getClassLoader()));

    private ThreadConnections() {}

    /// Returns this thread's idle connections to their pools.
    ///
    /// @throws IllegalStateException if one must stay
    public static void releaseAll() {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException(
                    "a wait in a transaction would hold its connection, and hide its changes"
                            + " from the work that it waits for: wait after the @Transactional method or the TransactionTemplate has returned");
        }
        if (resources(ConnectionHolder.class).anyMatch(holder -> holder.getConnectionHandle() != null)) {
            throw new IllegalStateException("a wait would hold the connection that Spring keeps until the end of a"
                    + " @Transactional method, even without a transaction: wait after that method has returned");
        }
        releaseIdle();
    }

    /// Releases the connection that open-in-view keeps from a request's first query to its end. The entities stay
    /// managed, and the next query takes another connection.
    public static void releaseIdle() {
        if (HAS_HIBERNATE && !TransactionSynchronizationManager.isActualTransactionActive()) {
            Sessions.disconnect();
        }
    }

    /// Whether the next transaction would take over entities that were loaded before it, as with open-in-view.
    static boolean hasEntitiesOutsideTransaction() {
        return HAS_HIBERNATE
                && !TransactionSynchronizationManager.isActualTransactionActive()
                && Sessions.haveEntities();
    }

    private static <T> Stream<T> resources(Class<T> type) {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(type::isInstance)
                .map(type::cast);
    }

    /// A separate class, so that it is loaded only in applications that have Hibernate.
    private static final class Sessions {
        static void disconnect() {
            bound().filter(session -> !session.isTransactionInProgress())
                    .forEach(session ->
                            session.getJdbcCoordinator().getLogicalConnection().manualDisconnect());
        }

        static boolean haveEntities() {
            return bound().anyMatch(session -> session.getStatistics().getEntityCount() > 0);
        }

        private static Stream<SessionImplementor> bound() {
            return resources(EntityManagerHolder.class)
                    .map(EntityManagerHolder::getEntityManager)
                    .filter(EntityManager::isOpen)
                    .map(EntityManager::getDelegate)
                    .filter(SessionImplementor.class::isInstance)
                    .map(SessionImplementor.class::cast);
        }
    }
}
