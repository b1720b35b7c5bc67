package io.highwater.relay.source;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;

/// Runs the relay's own statements in a source's database: checks, the slot, and heartbeats. A call that is given no
/// connection opens one. Each blocks for a few seconds at most.
public final class SourceDatabase {
    /// The connection of our own last engine may need a moment to end.
    private static final int CHECKS_OF_ACTIVE_SLOT = 10;

    private static final String INVALID_PASSWORD = "28P01";
    private static final String INVALID_AUTHORIZATION = "28000";
    private static final String UNKNOWN_DATABASE = "3D000";
    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    private final Source source;

    public SourceDatabase(Source source) {
        this.source = source;
    }

    /// What a probe of the database found.
    ///
    /// @param missing what has to be created first; empty if an engine can be started
    /// @param slot    the state of the source's replication slot
    public record Finding(Optional<WaitReason> missing, Slot slot) {
        private static Finding notYet(BlockedComponent link, String missing) {
            return new Finding(Optional.of(new WaitReason(link, missing)), Slot.UNKNOWN);
        }
    }

    /// States of a replication slot.
    public enum Slot {
        UNKNOWN,
        ABSENT,
        PRESENT,
        /// Another process reads from it and keeps it until it disconnects.
        ACTIVE,
        /// PostgreSQL has dropped log that the slot needed: it can never be read from again.
        LOST
    }

    /// What keeps the relay from reading this source, in one sentence; empty if nothing does.
    public Optional<String> waitReason() {
        return probe().missing().map(WaitReason::what);
    }

    /// Checks whether an engine could work here.
    public Finding probe() {
        try (var connection = connect()) {
            var foreign = text(
                    connection,
                    ("SELECT (SELECT coalesce('database ' || database, 'a standby server') FROM pg_replication_slots"
                                    + " WHERE slot_name = '%s' AND database IS DISTINCT FROM current_database())")
                            .formatted(source.slot()));
            if (!foreign.isEmpty()) {
                return Finding.notYet(
                        BlockedComponent.CONFLICT,
                        "slot %s belongs to %s; give the source another name and slot, or drop the slot if nothing reads it any more"
                                .formatted(source.slot(), foreign));
            }
            var slot = slot(connection);
            for (var check = 1; slot == Slot.ACTIVE && check < CHECKS_OF_ACTIVE_SLOT; check++) {
                text(connection, "SELECT pg_sleep(0.1)");
                slot = slot(connection);
            }
            if (slot == Slot.ACTIVE) {
                return Finding.notYet(
                        BlockedComponent.STANDBY, "another relay reads from slot %s".formatted(source.slot()));
            }
            // A lost slot is dropped next, which needs the same privilege and reports its own failure.
            var prerequisites = new Prerequisites(source, connection);
            var role = prerequisites.quoted(source.user());
            var missing = prerequisites
                    .firstMissing(slot == Slot.PRESENT)
                    .or(slot == Slot.LOST ? Optional::empty : () -> replicationRefusal(role));
            return missing.isPresent()
                    ? Finding.notYet(BlockedComponent.OUTBOX, missing.get())
                    : new Finding(Optional.empty(), slot);
        } catch (SQLException failed) {
            return Finding.notYet(BlockedComponent.DATABASE, explain(failed));
        }
    }

    /// Tried for real, because managed servers give this privilege by roles of their own.
    private Optional<String> replicationRefusal(String role) {
        try (var _ = connectForReplication()) {
            return Optional.empty();
        } catch (SQLException failed) {
            return Optional.of(
                    INSUFFICIENT_PRIVILEGE.equals(failed.getSQLState())
                            ? ("role %1$s may not replicate; run ALTER ROLE %1$s REPLICATION (also on Cloud SQL, Azure, and Supabase from version 17),"
                                            + " or on RDS and Aurora GRANT rds_replication TO %1$s; on Neon, create the role in the console, which grants neon_superuser")
                                    .formatted(role)
                            : "PostgreSQL refuses a replication connection: " + firstLine(failed));
        }
    }

    /// A failure of any call, in one sentence.
    public String explain(SQLException failed) {
        return switch (String.valueOf(failed.getSQLState())) {
            // PostgreSQL does not tell a client which of the two it is.
            case INVALID_PASSWORD ->
                "role %s does not exist in PostgreSQL at %s:%s, or its password is wrong"
                        .formatted(source.user(), source.host(), source.port());
            case INVALID_AUTHORIZATION, UNKNOWN_DATABASE, INSUFFICIENT_PRIVILEGE ->
                "PostgreSQL at %s:%s refuses the relay: %s".formatted(source.host(), source.port(), firstLine(failed));
            default -> "database cannot be reached: " + firstLine(failed);
        };
    }

    private Slot slot(Connection connection) throws SQLException {
        var query = "SELECT coalesce((SELECT CASE WHEN active THEN 'active' ELSE coalesce(wal_status, 'reserved') END"
                + " FROM pg_replication_slots WHERE slot_name = '%s'), 'absent')".formatted(source.slot());
        return switch (text(connection, query)) {
            case "absent" -> Slot.ABSENT;
            case "active" -> Slot.ACTIVE;
            case "lost" -> Slot.LOST;
            default -> Slot.PRESENT;
        };
    }

    /// Has standby servers keep a copy of a slot that was made without one. PostgreSQL can do this from version 17
    /// on; an older one, and a slot that is as wanted, are left alone. No process may read from the slot.
    public void keepSlotOnStandbys() throws SQLException {
        var query = ("SELECT count(*) FROM pg_replication_slots slot WHERE slot_name = '%s'"
                        + " AND to_jsonb(slot) ->> 'failover' = 'false' AND NOT pg_is_in_recovery()")
                .formatted(source.slot());
        try (var connection = connect()) {
            if ("0".equals(text(connection, query))) {
                return;
            }
        }
        try (var connection = connectForReplication();
                var statement = connection.createStatement()) {
            statement.execute("ALTER_REPLICATION_SLOT \"%s\" (FAILOVER true)".formatted(source.slot()));
        }
    }

    /// Drops the slot; PostgreSQL refuses if a process reads from it.
    public void dropSlot(Connection connection) throws SQLException {
        text(connection, "SELECT pg_drop_replication_slot('%s')".formatted(source.slot()));
    }

    /// Writes a message to the log. The engine confirms the position behind it, also where the outbox has no new row.
    /// It is transactional, as an engine that resumes waits for the end of a transaction before it confirms again.
    public static void heartbeat(Connection connection) throws SQLException {
        text(
                connection,
                "SELECT CASE WHEN NOT pg_is_in_recovery()"
                        + " THEN pg_logical_emit_message(true, 'highwater.heartbeat', '') END");
    }

    /// A connection for the caller to keep.
    public Connection connect() throws SQLException {
        return connect(new Properties());
    }

    private Connection connectForReplication() throws SQLException {
        var replication = new Properties();
        replication.setProperty("replication", "database");
        replication.setProperty("preferQueryMode", "simple");
        replication.setProperty("assumeMinServerVersion", "10");
        return connect(replication);
    }

    private Connection connect(Properties properties) throws SQLException {
        source.driverProperties().forEach(properties::putIfAbsent);
        properties.setProperty("user", source.user());
        properties.setProperty("password", source.password());
        properties.setProperty("connectTimeout", "3");
        properties.setProperty("socketTimeout", "5");
        properties.setProperty("loginTimeout", "4");
        properties.setProperty("ApplicationName", "outbox-relay");
        return DriverManager.getConnection(source.jdbcUrl(), properties);
    }

    public static String text(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var result = statement.executeQuery(query)) {
            result.next();
            var value = result.getString(1);
            return value == null ? "" : value;
        }
    }

    public static String firstLine(SQLException failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }
}
