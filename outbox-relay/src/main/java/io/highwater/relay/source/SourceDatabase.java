package io.highwater.relay.source;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;

/// Runs the relay's own statements in a source's database: checks, slot management and heartbeats. A method without a
/// connection parameter opens its own. Each call blocks for a few seconds at most.
public final class SourceDatabase {
    /// An active slot is rechecked, because the previous engine's connection may take a moment to close.
    private static final int CHECKS_OF_ACTIVE_SLOT = 10;

    private static final String INVALID_PASSWORD = "28P01";
    private static final String INVALID_AUTHORIZATION = "28000";
    private static final String UNKNOWN_DATABASE = "3D000";
    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    private final Source source;

    public SourceDatabase(Source source) {
        this.source = source;
    }

    /// The result of probing the database.
    ///
    /// @param missing the first unmet prerequisite; empty if an engine can start
    /// @param slot the state of the source's replication slot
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
        /// Another process reads from the slot, and holds it until it disconnects.
        ACTIVE,
        /// PostgreSQL has removed WAL that the slot needed, so the slot can never be read again.
        LOST
    }

    /// Returns why the relay cannot read this source, in one sentence, or empty if it can.
    public Optional<String> waitReason() {
        return probe().missing().map(WaitReason::what);
    }

    /// Checks whether an engine can start on this database.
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

    /// Opens a real replication connection, because managed servers grant the privilege through their own roles.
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

    /// Explains an SQL failure in one sentence.
    public String explain(SQLException failed) {
        return switch (String.valueOf(failed.getSQLState())) {
            // PostgreSQL does not distinguish an unknown role from a wrong password.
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

    /// Enables `failover` on a slot that lacks it, so that standby servers keep a copy. Does nothing before
    /// PostgreSQL 17. The slot must be inactive.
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

    /// Drops the slot. PostgreSQL rejects this while the slot is active.
    public void dropSlot(Connection connection) throws SQLException {
        text(connection, "SELECT pg_drop_replication_slot('%s')".formatted(source.slot()));
    }

    /// Writes a logical message to the WAL, so that the engine confirms a newer LSN even without new rows. The
    /// message is transactional, because a resumed engine confirms nothing until a transaction ends.
    public static void heartbeat(Connection connection) throws SQLException {
        text(
                connection,
                "SELECT CASE WHEN NOT pg_is_in_recovery()"
                        + " THEN pg_logical_emit_message(true, 'highwater.heartbeat', '') END");
    }

    /// Opens a connection that the caller must close.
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
