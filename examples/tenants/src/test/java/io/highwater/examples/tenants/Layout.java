package io.highwater.examples.tenants;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.outbox.tenant.Tenants;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.springframework.jdbc.datasource.AbstractDataSource;

/// Where the clinics' tables are. No layout gives a connection to a thread without a clinic.
enum Layout {
    /// With row-level security.
    SHARED,
    SCHEMAS,
    DATABASES;

    /// @param server the URL up to the database's name
    /// @param name the name of the application's role, and the beginning of its databases' names
    String urlOf(String server, String name, String clinic) {
        return server
                + switch (this) {
                    case SHARED -> name;
                    case SCHEMAS -> name + "?currentSchema=" + clinic;
                    case DATABASES -> name + "_" + clinic;
                };
    }

    /// Routes by the current clinic, to pools with HikariCP's long wait for a database that is down.
    static final class Routing extends AbstractDataSource implements AutoCloseable {
        private final Map<String, HikariDataSource> pools = new ConcurrentHashMap<>();
        private final Tenants clinics;
        private final UnaryOperator<String> urlOf;
        private final String user;

        Routing(Tenants clinics, UnaryOperator<String> urlOf, String user) {
            this.clinics = clinics;
            this.urlOf = urlOf;
            this.user = user;
        }

        @Override
        public Connection getConnection() throws SQLException {
            var clinic = clinics.current();
            if (clinic == null) {
                throw new SQLException("no clinic is current");
            }
            var connection =
                    pools.computeIfAbsent(urlOf.apply(clinic), this::poolOf).getConnection();
            try (var statement = connection.prepareStatement("SELECT set_config('app.clinic', ?, false)")) {
                statement.setString(1, clinic);
                statement.execute();
                return connection;
            } catch (SQLException e) {
                connection.close();
                throw e;
            }
        }

        @Override
        public Connection getConnection(String username, String password) throws SQLException {
            return getConnection();
        }

        private HikariDataSource poolOf(String url) {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            pool.setUsername(user);
            pool.setPassword(user);
            pool.setMinimumIdle(0);
            return pool;
        }

        @Override
        public void close() {
            pools.values().forEach(HikariDataSource::close);
        }
    }
}
