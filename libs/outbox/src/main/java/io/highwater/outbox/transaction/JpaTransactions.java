package io.highwater.outbox.transaction;

import jakarta.persistence.EntityTransaction;
import java.util.ArrayList;
import javax.sql.DataSource;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Hibernate's own listeners for the time after a commit run before Spring learns of that commit. Only for applications
/// with JPA.
final class JpaTransactions {
    private JpaTransactions() {}

    /// Whether this thread has entity managers for the data source, and none of them has an active transaction.
    static boolean haveEnded(DataSource database) {
        var transactions = new ArrayList<EntityTransaction>();
        TransactionSynchronizationManager.getResourceMap().forEach((key, value) -> {
            if (key instanceof EntityManagerFactoryInfo factory
                    && database.equals(factory.getDataSource())
                    && value instanceof EntityManagerHolder holder) {
                transactions.add(holder.getEntityManager().getTransaction());
            }
        });
        return !transactions.isEmpty() && transactions.stream().noneMatch(EntityTransaction::isActive);
    }
}
