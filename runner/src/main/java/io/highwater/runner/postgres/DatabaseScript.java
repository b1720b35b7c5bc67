package io.highwater.runner.postgres;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Creates the services' databases and roles on an empty server.
public final class DatabaseScript {
    private static final Pattern SUBJECT = Pattern.compile("(?i)\\b(ROLE|DATABASE)\\s+(\\w+)");
    private static final Pattern CREATED_DATABASE = Pattern.compile("(?is).*\\bCREATE DATABASE (\\w+).*");

    /// The comment set on the role `postgres` to mark that the script has completed.
    private static final String DONE = "init.sql has run";

    private DatabaseScript() {}

    /// Runs the script unless it has completed before, and returns whether it ran. Roles and databases that an
    /// interrupted run has already created are skipped.
    ///
    /// @param unused the databases to omit, together with their roles
    public static boolean runOnce(int port, Properties login, Path script, List<String> unused) {
        String url = "jdbc:postgresql://localhost:" + port + "/postgres";
        try (Connection connection = DriverManager.getConnection(url, login)) {
            List<String> statements = statements(Files.readString(script));
            boolean isDue = !hasRun(connection, statements);
            if (isDue) {
                for (String statement : without(unused, statements)) {
                    execute(connection, statement);
                }
            }
            execute(connection, "COMMENT ON ROLE postgres IS '" + DONE + "'");
            return isDue;
        } catch (SQLException | IOException e) {
            throw new PlatformException("cannot create the databases with " + script + ": " + e.getMessage(), e);
        }
    }

    static List<String> without(List<String> databases, List<String> statements) {
        return statements.stream()
                .filter(statement ->
                        SUBJECT.matcher(statement).results().noneMatch(name -> databases.contains(name.group(2))))
                .toList();
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            boolean thereAlready = "42710".equals(e.getSQLState()) || "42P04".equals(e.getSQLState());
            if (!thereAlready) {
                throw e;
            }
        }
    }

    /// A server set up by version 1.0.0 lacks the role comment, and is recognised by the script's last database.
    private static boolean hasRun(Connection connection, List<String> statements) throws SQLException {
        var last = CREATED_DATABASE.matcher(String.join("\n", statements));
        try (var query = connection.prepareStatement("""
            SELECT FROM pg_roles WHERE shobj_description(oid, 'pg_authid') = ?
            UNION ALL SELECT FROM pg_database WHERE datname = ?
            """)) {
            query.setString(1, DONE);
            query.setString(2, last.matches() ? last.group(1) : "");
            return query.executeQuery().next();
        }
    }

    /// Splits the script into single statements, because CREATE DATABASE cannot run in a multi-statement query.
    static List<String> statements(String script) {
        String code = script.lines().filter(line -> !line.startsWith("--")).collect(Collectors.joining("\n"));
        return Arrays.stream(code.split(";"))
                .map(String::strip)
                .filter(statement -> !statement.isEmpty())
                .toList();
    }
}
