package io.highwater.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// One PostgreSQL server per JVM on a free port, with the platform's databases and roles and with logical decoding. The
/// server starts on first use and stops with the JVM.
public final class TestDatabase {
    private static final int CONNECTIONS_OF_A_SERVICE = 8;
    private static final TestServer SERVER = start();

    private TestDatabase() {}

    public static String host() {
        return SERVER.host();
    }

    public static int port() {
        return SERVER.port();
    }

    /// Returns the JDBC URL of a platform database. Its owner's name and password equal the database name.
    public static String jdbcUrl(String database) {
        return Postgres.jdbcUrl(SERVER, database);
    }

    /// Configures this JVM's services to use this server. Call it in the test class's static initializer.
    public static void useForServices() {
        System.setProperty("highwater.postgres.host", host());
        System.setProperty("highwater.postgres.port", String.valueOf(port()));
    }

    /// Creates a database for your own service, unless it exists. Its name is also its owner's name and password.
    ///
    /// @throws IllegalStateException if PostgreSQL rejects the name
    public static synchronized void create(String database) {
        try (var connection = DriverManager.getConnection(jdbcUrl("postgres"), Postgres.SUPERUSER, Postgres.SUPERUSER);
                var statement = connection.createStatement()) {
            var name = statement.enquoteIdentifier(database, true);
            var text = statement.enquoteLiteral(database);
            if (!statement
                    .executeQuery("SELECT FROM pg_database WHERE datname = " + text)
                    .next()) {
                statement.execute("CREATE ROLE %s LOGIN PASSWORD %s".formatted(name, text));
                statement.execute("CREATE DATABASE %1$s OWNER %1$s".formatted(name));
            }
        } catch (SQLException e) {
            throw new IllegalStateException("could not create the database " + database, e);
        }
    }

    /// Returns an executor for concurrent transactions, with one thread for each connection of a service. More
    /// threads would queue for the connection pool, and time out on a busy machine.
    public static ExecutorService rivals() {
        return Executors.newFixedThreadPool(CONNECTIONS_OF_A_SERVICE);
    }

    private static TestServer start() {
        // Test data need not survive a crash, so fsync is off.
        var server = Postgres.start(Map.of("wal_level", "logical", "max_connections", "200", "fsync", "off"));
        try {
            createDatabases(server);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the script that creates the databases", e);
        } catch (SQLException e) {
            throw new IllegalStateException("could not create the platform's databases", e);
        }
    }

    /// Runs each statement separately, because `CREATE DATABASE` cannot run in a shared transaction.
    private static void createDatabases(TestServer server) throws IOException, SQLException {
        var url = Postgres.jdbcUrl(server, "postgres");
        try (var connection = DriverManager.getConnection(url, Postgres.SUPERUSER, Postgres.SUPERUSER);
                var statement = connection.createStatement()) {
            for (var sql : initScript().split(";")) {
                if (!sql.isBlank()) {
                    statement.execute(sql);
                }
            }
        }
    }

    private static String initScript() throws IOException {
        var name = "/infrastructure/postgres/init.sql";
        try (var script = Objects.requireNonNull(TestDatabase.class.getResourceAsStream(name), name)) {
            return new String(script.readAllBytes(), UTF_8).replaceAll("(?m)^--.*$", "");
        }
    }
}
