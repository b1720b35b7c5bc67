package io.highwater.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.contracts.MessageType;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.testing.TestDatabase;
import jakarta.transaction.Synchronization;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests `append` in each phase of a transaction, with a second database, and with the pool's auto-commit on and off.
@ParameterizedClass(name = "JPA {0}, auto-commit {1}")
@CsvSource({"false, true", "false, false", "true, true", "true, false"})
@Tag("full")
class AppendTransactionsIT {
    private final AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();
    private final String key = UUID.randomUUID().toString();
    private final List<String> refusals = new ArrayList<>();
    private final DataSource database;
    private final TransactionTemplate own;
    private final TransactionTemplate other;

    AppendTransactionsIT(boolean jpa, boolean autoCommit) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(TestDatabase.jdbcUrl("sagas"));
        pool.setUsername("sagas");
        pool.setPassword("sagas");
        pool.setAutoCommit(autoCommit);
        database = pool;
        var second = new DriverManagerDataSource(TestDatabase.jdbcUrl("orders"), "orders", "orders");
        own = new TransactionTemplate(jpa ? jpaManagerOf(pool) : new JdbcTransactionManager(pool));
        other = new TransactionTemplate(new JdbcTransactionManager(second));
        application.registerBean(DataSource.class, () -> pool);
        application.registerBean("own", PlatformTransactionManager.class, own::getTransactionManager);
        application.registerBean("other", PlatformTransactionManager.class, other::getTransactionManager);
        application.register(JdbcOutboxAutoConfiguration.class);
        application.refresh();
    }

    @AfterEach
    void stop() {
        application.close();
    }

    @Test
    void inATransactionOfAnotherDatabaseItIsRefused() {
        other.executeWithoutResult(_ -> {
            append();
            assertThat(rows()).isZero(); // This query binds a connection of the outbox's database to the thread.
            append();
        });

        assertThat(refusals).hasSize(2).allMatch(refusal -> refusal.contains("another data source"));
        assertThat(rows()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransactionOfAnotherDatabaseMayLieWithinItsOwn(boolean commits) {
        own.executeWithoutResult(transaction -> {
            other.executeWithoutResult(_ -> append());
            append();
            if (!commits) {
                transaction.setRollbackOnly();
            }
        });

        assertThat(refusals).isEmpty();
        assertThat(rows()).isEqualTo(commits ? 2 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterTheEndItIsRefused(boolean commits) {
        afterTheEnd(own, commits, () -> {
            append();
            own.executeWithoutResult(_ -> append());
            other.executeWithoutResult(_ -> append());
        });

        assertThat(refusals).hasSize(commits ? 6 : 3).allMatch(refusal -> refusal.contains("has ended"));
        assertThat(rows()).isZero();
    }

    @Test
    void hibernatesCallbacksMayAppendOnlyBeforeTheCommit() {
        var manager = jpaManagerOf(database);

        new TransactionTemplate(manager)
                .executeWithoutResult(
                        _ -> EntityManagerFactoryUtils.getTransactionalEntityManager(manager.getEntityManagerFactory())
                                .unwrap(Session.class)
                                .getTransaction()
                                .registerSynchronization(new Synchronization() {
                                    @Override
                                    public void beforeCompletion() {
                                        append();
                                    }

                                    @Override
                                    public void afterCompletion(int status) {
                                        append();
                                    }
                                }));

        assertThat(refusals).hasSize(1);
        assertThat(rows()).isEqualTo(1);
    }

    @Test
    void afterTheEndANewTransactionTakesIt() {
        own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

        afterTheEnd(own, true, () -> own.executeWithoutResult(_ -> append()));

        assertThat(rows()).isEqualTo(2);
    }

    @Test
    void theEndOfAnInnerTransactionIsNotThatOfTheOuter() {
        own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

        own.executeWithoutResult(_ -> {
            afterTheEnd(own, true, this::append);
            append();
        });

        assertThat(refusals).hasSize(2);
        assertThat(rows()).isEqualTo(1);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void withAManagerThatIsNoBeanALateMessageIsRefusedOrReported(CapturedOutput log) {
        afterTheEnd(new TransactionTemplate(new JdbcTransactionManager(database)), true, this::append);

        assertThat(refusals).hasSize(1);
        assertThat(log).contains("after its commit, and may be lost");
    }

    private static void afterTheEnd(TransactionTemplate transactions, boolean commits, Runnable callback) {
        transactions.executeWithoutResult(transaction -> {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public int getOrder() {
                    return HIGHEST_PRECEDENCE;
                }

                @Override
                public void afterCommit() {
                    callback.run();
                }

                @Override
                public void afterCompletion(int status) {
                    callback.run();
                }
            });
            if (!commits) {
                transaction.setRollbackOnly();
            }
        });
    }

    private void append() {
        try {
            application.getBean(Outbox.class).append("notes", key, new Noted());
        } catch (IllegalStateException e) {
            refusals.add(e.getMessage());
        }
    }

    private int rows() {
        return new JdbcTemplate(database)
                .queryForObject("SELECT count(*) FROM outbox_event WHERE message_key = ?", Integer.class, key);
    }

    private static JpaTransactionManager jpaManagerOf(DataSource database) {
        var factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(database);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setManagedTypes(PersistenceManagedTypes.of());
        factory.afterPropertiesSet();
        return new JpaTransactionManager(factory.getObject());
    }

    @MessageType("Noted.v1")
    record Noted() {}
}
