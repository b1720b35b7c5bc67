package io.highwater.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.outbox.internal.transaction.RepeatedTransactions;
import io.highwater.outbox.internal.transaction.ThreadConnections;
import io.highwater.testing.TestDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Waits and conflicts on a thread that has an entity manager for its whole request, as open-in-view gives it.
@Tag("full")
class OpenInViewIT {
    private static final Duration LONG = Duration.ofMinutes(1);

    @AutoClose
    private final HikariDataSource pool = poolOfOne();

    private final EntityManagerFactory factory = factoryOf(pool);

    private final EntityManager request = factory.createEntityManager();

    private final TransactionTemplate transactions = new TransactionTemplate(new JpaTransactionManager(factory));
    private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();

    /// Its query needs the pool's only connection.
    @AutoClose("stop")
    private final Waiters<String, Integer> waiters =
            new Waiters<>("test", _ -> mayEnd.isDone() ? Map.of("key", query()) : Map.of());

    @BeforeEach
    void openInView() {
        TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(request));
    }

    @AfterEach
    void endRequest() {
        TransactionSynchronizationManager.unbindResource(factory);
        request.close();
        factory.close();
    }

    @Test
    void aWaitReturnsTheRequestsConnectionAndTheRequestGoesOn() {
        transactions.executeWithoutResult(_ -> query());
        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isOne();

        var wait = waiters.await("key", LONG);

        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        mayEnd.complete(true);
        assertThat(wait.join()).isOne();
        assertThat(transactions.<Integer>execute(_ -> query())).isOne();
    }

    @Test
    void aQueryAfterTheWaitHasBegunKeepsNoConnectionEither() {
        var wait = waiters.await("key", LONG).thenApply(Function.identity());

        request.createNativeQuery("SELECT 1").getSingleResult();
        var returned = wait.whenComplete((_, _) -> {});
        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();

        request.createNativeQuery("SELECT 1").getSingleResult();
        mayEnd.complete(true);
        assertThat(returned.join()).isOne();
    }

    @Test
    void aWaitThatMustHoldAConnectionIsRefused() {
        var earlier = waiters.await("key", LONG);

        transactions.executeWithoutResult(_ ->
                assertThatIllegalStateException().isThrownBy(earlier::join).withMessageContaining("in a transaction"));
        ThreadConnections.releaseIdle();
        transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
        transactions.executeWithoutResult(_ -> {
            query();
            assertThatIllegalStateException().isThrownBy(earlier::join).withMessageContaining("@Transactional method");
        });
    }

    @Test
    void aConflictIsNotRepeatedOnceItsRollbackHasDetachedTheRequestsEntities() {
        request.persist(new Account());
        var runs = new AtomicInteger();

        assertThatThrownBy(() -> new RepeatedTransactions(transactions).executeWithoutResult(_ -> {
                    runs.incrementAndGet();
                    JdbcClient.create(pool)
                            .sql("DO $$ BEGIN RAISE serialization_failure; END $$")
                            .update();
                }))
                .isInstanceOf(ConcurrencyFailureException.class);

        assertThat(runs).hasValue(1);
    }

    @Entity(name = "Account")
    static class Account {
        @Id
        int id;
    }

    private int query() {
        return JdbcClient.create(pool).sql("SELECT 1").query(Integer.class).single();
    }

    private static HikariDataSource poolOfOne() {

        var pool = new HikariDataSource();
        pool.setJdbcUrl(TestDatabase.jdbcUrl("sagas"));
        pool.setUsername("sagas");
        pool.setPassword("sagas");
        pool.setMaximumPoolSize(1);
        return pool;
    }

    private static EntityManagerFactory factoryOf(DataSource database) {
        var factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(database);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setManagedTypes(PersistenceManagedTypes.of(Account.class.getName()));
        factory.afterPropertiesSet();
        return factory.getObject();
    }
}
