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

/// One PostgreSQL per JVM on a free port, with the platform's databases and roles, logical decoding on. Started
/// by the first use; ends with the JVM.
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

    /// URL of one of the platform's databases; its owner has the same name and password.
    public static String jdbcUrl(String database) {
        return Postgres.jdbcUrl(SERVER, database);
    }

    /// Points the services started by this JVM's tests at this server. For a static initializer of the test class.
    public static void useForServices() {
        System.setProperty("highwater.postgres.host", host());
        System.setProperty("highwater.postgres.port", String.valueOf(port()));
    }

    /// Adds a database for a service of your own, with an owner of the same name and password. A second
    /// call does nothing.
    ///
    /// @throws IllegalStateException if PostgreSQL refuses the name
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

    /// Threads for transactions that race each other: as many as a service has connections. More would queue for the
    /// pool, and on a busy machine for longer than it lets them.
    public static ExecutorService rivals() {
        return Executors.newFixedThreadPool(CONNECTIONS_OF_A_SERVICE);
    }

    private static TestServer start() {
        // These tables are not needed after a crash: no fsync.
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

    /// Statement by statement, since a database cannot be created inside the transaction that several would share.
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
