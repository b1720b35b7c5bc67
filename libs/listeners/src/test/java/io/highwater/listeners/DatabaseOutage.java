package io.highwater.listeners;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestDatabase;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Makes the test application's database unusable until this object is closed.
final class DatabaseOutage implements AutoCloseable {
    private final JdbcTemplate server = new JdbcTemplate(
            new DriverManagerDataSource(TestDatabase.jdbcUrl("postgres"), Postgres.SUPERUSER, Postgres.SUPERUSER));
    private final HikariDataSource pool;
    private final String end;

    private DatabaseOutage(DataSource database, String begin, String end) throws SQLException {
        this.pool = database.unwrap(HikariDataSource.class);
        this.end = end;
        alter(begin);
    }

    static DatabaseOutage closed(DataSource database) throws SQLException {
        return new DatabaseOutage(database, "ALLOW_CONNECTIONS false", "ALLOW_CONNECTIONS true");
    }

    /// Makes the database read-only, like a former primary after a failover.
    static DatabaseOutage readOnly(DataSource database) throws SQLException {
        return new DatabaseOutage(
                database, "SET default_transaction_read_only = on", "RESET default_transaction_read_only");
    }

    @Override
    public void close() {
        alter(end);
    }

    private void alter(String change) {
        server.execute("ALTER DATABASE payments " + change);
        server.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'payments'");
        pool.getHikariPoolMXBean().softEvictConnections();
    }
}
