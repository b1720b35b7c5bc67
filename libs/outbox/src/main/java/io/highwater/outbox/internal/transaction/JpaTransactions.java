package io.highwater.outbox.internal.transaction;

import jakarta.persistence.EntityTransaction;
import java.util.ArrayList;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ConcurrentReferenceHashMap;

/// Detects JPA transactions that have ended. Hibernate's post-commit listeners run before Spring is notified of the
/// commit. Used only if JPA is on the class path.
final class JpaTransactions {
    private final DataSource database;

    /// A cache: a factory resolves its data source through two reflective proxies, too slow for each message.
    private final Map<EntityManagerFactoryInfo, Boolean> usesDatabase = new ConcurrentReferenceHashMap<>();

    JpaTransactions(DataSource database) {
        this.database = database;
    }

    /// Whether this thread has entity managers for the data source, and none of them has an active transaction.
    boolean haveEnded() {
        var transactions = new ArrayList<EntityTransaction>();
        TransactionSynchronizationManager.getResourceMap().forEach((key, value) -> {
            if (key instanceof EntityManagerFactoryInfo factory
                    && value instanceof EntityManagerHolder holder
                    && usesDatabase.computeIfAbsent(factory, it -> database.equals(it.getDataSource()))) {
                transactions.add(holder.getEntityManager().getTransaction());
            }
        });
        return !transactions.isEmpty() && transactions.stream().noneMatch(EntityTransaction::isActive);
    }
}
