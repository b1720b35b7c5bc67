package io.highwater.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.internal.transaction.RepeatedTransactions;
import io.highwater.saga.engine.RetryPolicy;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.Timing;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.testing.TestDatabase;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Sagas in a database whose default isolation is stricter than `READ COMMITTED`.
@Tag("full")
@ParameterizedClass
@ValueSource(strings = {"TRANSACTION_REPEATABLE_READ", "TRANSACTION_SERIALIZABLE"})
class IsolationIT extends BareApplication {
    private static final Duration LONG = Duration.ofMinutes(1);

    @Parameter
    String level;

    @Test
    void aConflictUsesUpNoAttemptOfALocalStepWhichKeepsTheDefaultLevel() {
        var levels = new CopyOnWriteArrayList<String>();
        var own = new CompletableFuture<JdbcClient>();
        var once = new RetryPolicy(LONG, LONG, 1);
        var conflicting = SagaDefinition.of("trip", 1, Trip.class)
                .step(Step.<Trip>local("count", ask -> {
                    levels.add(own.join()
                            .sql("SHOW transaction_isolation")
                            .query(String.class)
                            .single());
                    if (levels.size() < 4) {
                        own.join()
                                .sql("DO $$ BEGIN RAISE serialization_failure; END $$")
                                .update();
                    }
                    return ask.data();
                }))
                .timing(Timing.DEFAULT.withPolicies(once, once))
                .build();

        strict(conflicting).run(app -> {
            own.complete(jdbc(app));
            var sagas = app.getBean(Sagas.class);
            var id = sagas.start("trip", "ada", ADA);

            assertThat(sagas.whenEnded(id, Trip.class, LONG).join().status()).isEqualTo(SagaStatus.COMPLETED);
            assertThat(levels).hasSize(4).doesNotContain("read committed");
        });
    }

    @Test
    void aSagaThatAnotherTransactionIsChangingCanBeCancelled() {
        strict(V1).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var id = sagas.start("trip", "ada", ADA);

            whileUpdating("saga_instance SET step = step", () -> sagas.cancel("trip", "ada", "no"));

            assertThat(saga(app, id).state().status()).isEqualTo(SagaStatus.COMPENSATING);
        });
    }

    @Test
    void anInstanceStartsWhileAnotherAnnouncesItsRoutes() {
        strict(V1).run(app -> assertThat(app).hasNotFailed());

        whileUpdating(
                "saga_route SET seen_at = now()",
                () -> strict(V1).run(app -> assertThat(app).hasNotFailed()));
    }

    @Test
    void aTransactionThatHasCommittedIsNotRepeatedForItsCallback() {
        strict(V1).run(app -> {
            var runs = new AtomicInteger();
            var repeated = new RepeatedTransactions(transactions(app));

            assertThatThrownBy(() -> repeated.executeWithoutResult(_ -> {
                        runs.incrementAndGet();
                        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                            @Override
                            public void afterCommit() {
                                JDBC.sql("DO $$ BEGIN RAISE serialization_failure; END $$")
                                        .update();
                            }
                        });
                    }))
                    .isInstanceOf(ConcurrencyFailureException.class);
            assertThat(runs).hasValue(1);
        });
    }

    private WebApplicationContextRunner strict(SagaDefinition<Trip> definition) {
        return application(definition).withPropertyValues("spring.datasource.hikari.transaction-isolation=" + level);
    }

    /// Commits the update once `work` waits for its rows, so that the snapshot of `work` is out of date.
    private static void whileUpdating(String update, Runnable work) {
        var database = new DriverManagerDataSource(TestDatabase.jdbcUrl("sagas"), "sagas", "sagas");
        var blocked = new TransactionTemplate(new JdbcTransactionManager(database)).execute(_ -> {
            JdbcClient.create(database).sql("UPDATE " + update).update();
            var running = CompletableFuture.runAsync(work, Thread.ofPlatform()::start);
            await().atMost(LONG)
                    .until(() -> JDBC.sql("SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted)")
                            .query(Boolean.class)
                            .single());
            return running;
        });
        assertThat(blocked).succeedsWithin(LONG);
    }
}
