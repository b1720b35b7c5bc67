package io.highwater.outbox.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.highwater.testing.TestDatabase;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests the [CommitCheck] that reads the transaction state from the driver.
class CommitCheckIT {
    private final DataSource database = new DriverManagerDataSource(TestDatabase.jdbcUrl("sagas"), "sagas", "sagas");
    private final TransactionTemplate transactions = new TransactionTemplate(new JdbcTransactionManager(database));
    private final CommitCheck check = new CommitCheck(database);

    @Test
    void anAbortedTransactionDoesNotPassForCommitted() {
        assertThatThrownBy(() -> transactions.executeWithoutResult(_ -> {
                    var _ = catchThrowable(() -> new JdbcTemplate(database).execute("SELECT 1 / 0"));
                    check.register();
                }))
                .hasMessageContaining("exception was caught");
    }

    @Test
    void aTransactionPastItsTimeoutIsRolledBack() {
        var jdbc = new JdbcTemplate(database);
        var xid = new AtomicReference<String>();

        var thrown = catchThrowable(() -> transactions.executeWithoutResult(_ -> {
            xid.set(jdbc.queryForObject("SELECT pg_current_xact_id()::text", String.class));
            var holder = (ConnectionHolder) TransactionSynchronizationManager.getResource(database);
            Objects.requireNonNull(holder).setTimeoutInMillis(-1);
            check.register();
        }));

        assertThat(jdbc.queryForObject("SELECT pg_xact_status(?::xid8)", String.class, xid.get()))
                .isEqualTo("aborted");
        assertThat(thrown).hasCauseInstanceOf(TransactionTimedOutException.class);
    }
}
