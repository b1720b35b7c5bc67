package io.highwater.runner.postgres;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/// Creates the database and role of each service that was added to the catalog after the server was set up.
/// An empty server also gets the relay's role.
public final class ServiceDatabases {
    private ServiceDatabases() {}

    /// Like [#createMissing(Connection)], for a server on `localhost`.
    public static List<String> createMissing(int port, Properties login) {
        try (var connection = DriverManager.getConnection("jdbc:postgresql://localhost:" + port + "/postgres", login)) {
            return createMissing(connection);
        } catch (SQLException e) {
            throw new PlatformException("cannot create the databases of the services: " + e.getMessage(), e);
        }
    }

    /// Creates the missing databases and returns their names. A role without its database is skipped: that database
    /// is awaiting a restore, and the service must not continue with an empty one.
    /// A new role cannot log in until it is given a password.
    public static List<String> createMissing(Connection superuser) throws SQLException {
        var missing = new ArrayList<>(ServiceCatalog.current().databases());
        List<String> roles = names(superuser, "SELECT rolname FROM pg_roles");
        missing.removeAll(roles);
        List<String> existing = names(superuser, "SELECT datname FROM pg_database");
        try (var statement = superuser.createStatement()) {
            if (!roles.contains("relay")) {
                statement.execute("CREATE ROLE relay LOGIN REPLICATION; ALTER ROLE relay SET log_min_messages = fatal");
            }
            for (String database : missing) {
                String name = statement.enquoteIdentifier(database, true);
                if (!existing.contains(database)) {
                    statement.execute("CREATE DATABASE " + name);
                }
                // The role is created last, in one transaction, so the next start completes an interrupted setup.
                statement.execute("CREATE ROLE %1$s LOGIN; ALTER DATABASE %1$s OWNER TO %1$s".formatted(name));
            }
        }
        return missing;
    }

    private static List<String> names(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            var names = new ArrayList<String>();
            while (rows.next()) {
                names.add(rows.getString(1));
            }
            return names;
        }
    }
}
