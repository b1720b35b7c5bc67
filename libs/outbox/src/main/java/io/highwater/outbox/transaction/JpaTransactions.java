package io.highwater.outbox.transaction;

import jakarta.persistence.EntityTransaction;
import java.util.ArrayList;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ConcurrentReferenceHashMap;

/// Hibernate's own listeners for the time after a commit run before Spring learns of that commit. Only for applications
/// with JPA.
final class JpaTransactions {
    private final DataSource database;

    /// A factory finds its data source through two reflective proxies, which is slow for every appended message.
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
