package io.highwater.outbox.autoconfigure;

import io.highwater.outbox.OutageLog;
import io.highwater.outbox.internal.outage.Failure;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// Retries the Flyway migration until the database is available, and logs the outage once.
final class RetryingMigrationStrategy implements FlywayMigrationStrategy {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /// The number of pool timeouts that are not logged, because a busy machine is slow to connect at startup.
    private static final int TIMEOUTS_OF_A_START = 3;

    private final DataSource database;
    private final OutageLog outages;
    private int timeouts;

    RetryingMigrationStrategy(DataSource database, String url) {
        this.database = database;
        this.outages = new OutageLog(url);
    }

    @Override
    public void migrate(Flyway flyway) {
        // The context cannot be closed during startup, so a shutdown hook must interrupt this thread.
        var waiting = Thread.currentThread();
        var wakeUp = new Thread(waiting::interrupt);
        Runtime.getRuntime().addShutdownHook(wakeUp);
        try {
            while (!migrated(flyway)) {
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while waiting for the database", e);
        }
        Runtime.getRuntime().removeShutdownHook(wakeUp);
        outages.up();
    }

    private boolean migrated(Flyway flyway) {
        if (!isThere()) {
            return false;
        }
        try {
            withoutTimeout(flyway).migrate();
            return true;
        } catch (FlywayException e) {
            if (Failure.of(e) == Failure.INFRASTRUCTURE) {
                outages.down(String.valueOf(e.getMessage()));
                return false;
            }
            throw e;
        }
    }

    /// Disables the network timeout. A migration statement may take hours on a large table, and would otherwise be
    /// aborted at every start.
    private Flyway withoutTimeout(Flyway flyway) {
        return Flyway.configure(flyway.getConfiguration().getClassLoader())
                .configuration(flyway.getConfiguration())
                .dataSource(new DelegatingDataSource(database) {
                    @Override
                    public Connection getConnection() throws SQLException {
                        var connection = super.getConnection();
                        connection.setNetworkTimeout(Runnable::run, 0); // The pool restores the timeout afterwards.
                        return connection;
                    }
                })
                .load();
    }

    /// Returns whether a connection succeeds, which needs a started server and the service's role and database.
    private boolean isThere() {
        try (var _ = database.getConnection()) {
            return true;
        } catch (SQLException e) {
            // The pool sets a cause once a connection attempt has failed. Without one, connecting is just slow.
            boolean isSlow = e instanceof SQLTransientConnectionException && e.getCause() == null;
            if (!isSlow || ++timeouts > TIMEOUTS_OF_A_START) {
                outages.down(String.valueOf(e.getMessage()));
            }
            return false;
        }
    }
}
