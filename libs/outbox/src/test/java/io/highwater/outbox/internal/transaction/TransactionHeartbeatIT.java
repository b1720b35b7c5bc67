package io.highwater.outbox.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.testing.TestDatabase;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/// Simulates an instance with one connection. Closing its heartbeat makes it appear frozen to PostgreSQL.
@Tag("full")
class TransactionHeartbeatIT {
    private static final String LOCK = "SELECT pg_advisory_xact_lock(1)";

    @AutoClose
    private final HikariDataSource pool = new HikariDataSource();

    private final JdbcTemplate jdbc = new JdbcTemplate(pool);
    private final JdbcTemplate otherInstance =
            new JdbcTemplate(new DriverManagerDataSource(TestDatabase.jdbcUrl("sagas"), "sagas", "sagas"));
    private final TransactionWatch watch = new TransactionWatch();
    private final JdbcTransactionManager manager = new JdbcTransactionManager(pool);
    private final TransactionTemplate listener = new TransactionTemplate(manager);
    private final TransactionTemplate request = new TransactionTemplate(manager);

    TransactionHeartbeatIT() {
        pool.setJdbcUrl(TestDatabase.jdbcUrl("sagas"));
        pool.setUsername("sagas");
        pool.setPassword("sagas");
        pool.setMaximumPoolSize(1);
        otherInstance.setQueryTimeout(60);
        watch.postProcessBeforeInitialization(manager, "manager");
        listener.setName(TransactionHeartbeat.LIBRARY_TRANSACTION);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSilentInstanceLosesItsLockAndCannotCommit(boolean allTransactions) {
        heartbeat(allTransactions).close();

        var thrown = catchThrowable(() -> listener.executeWithoutResult(_ -> {
            jdbc.execute(LOCK);
            otherInstance.execute(LOCK);
        }));

        assertThat(thrown).hasMessageContaining("commit");
        assertThat(Failure.of(thrown)).isEqualTo(Failure.INFRASTRUCTURE);
        assertThat(timeoutIn(listener)).isEqualTo("3s");
    }

    @Test
    void aSlowHandlerKeepsItsTransactionAndItsCursor() {
        jdbc.setFetchSize(1);
        try (var _ = heartbeat(false)) {
            var rows = listener.execute(_ -> jdbc.query("SELECT generate_series(1, 3)", (row, index) -> {
                if (index == 0) {
                    outlastTheTimeout();
                }
                return row.getInt(1);
            }));

            assertThat(rows).containsExactly(1, 2, 3);
        }
    }

    @Test
    void aTransactionThatSpringDoesNotKnowMayBeSlowToo() throws SQLException {
        try (var _ = heartbeat(true)) {
            request.executeWithoutResult(TransactionStatus::setRollbackOnly);
            assertThat(timeoutIn(request)).isEqualTo("3s");

            try (var connection = pool.getConnection();
                    var statement = connection.createStatement()) {
                statement.execute("BEGIN");
                outlastTheTimeout();

                assertThat(statement.execute("SELECT 1")).isTrue();
            }
        }
    }

    @Test
    void theTransactionsOfAnExistingApplicationStayAsTheyAre() {
        try (var _ = heartbeat(false)) {
            listener.executeWithoutResult(_ -> jdbc.execute("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE"));

            assertThat(timeoutIn(request)).isEqualTo("0");
        }
    }

    @Test
    void aLazyConnectionStaysLazy() {
        var lazy = new LazyConnectionDataSourceProxy(pool);
        manager.setDataSource(lazy);
        try (var _ = new TransactionHeartbeat(lazy, watch, Duration.ofSeconds(3), true)) {
            request.executeWithoutResult(
                    _ -> assertThat(pool.getHikariPoolMXBean().getActiveConnections())
                            .isZero());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLimitThatTheDatabaseHasIsKept(boolean managerSendsAStatement) {
        manager.setEnforceReadOnly(managerSendsAStatement);
        listener.setReadOnly(true);
        pool.setConnectionInitSql("SET idle_in_transaction_session_timeout = '10min'");
        try (var _ = heartbeat(true)) {
            assertThat(timeoutIn(listener)).isEqualTo("10min");
        }
    }

    private TransactionHeartbeat heartbeat(boolean allTransactions) {
        return new TransactionHeartbeat(pool, watch, Duration.ofSeconds(3), allTransactions);
    }

    private void outlastTheTimeout() {
        otherInstance.execute("SELECT pg_sleep(3.5)");
    }

    private String timeoutIn(TransactionTemplate transactions) {
        return transactions.execute(_ -> jdbc.queryForObject("SHOW idle_in_transaction_session_timeout", String.class));
    }
}
