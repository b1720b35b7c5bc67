package io.highwater.relay.backfill;

import io.highwater.relay.continuity.CatalogSnapshot;
import io.highwater.relay.continuity.Checkpoint;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.OptionalLong;

/// Queries PostgreSQL's catalog for the state of one engine run's stream.
///
/// Thread-safety: none. Every call blocks for a few seconds at most, and does not lock the table.
final class OutboxCatalog {
    /// `xmin` changes with every update of a catalog row. The table's row type tracks its name, because a grant or
    /// a new partition changes the `pg_class` row but not the type. `pg_depend` lists a publication's schemas. The
    /// engine also skips the rows of a renamed schema, which only the schema's own row reveals.
    private static final String LOOK = """
        SELECT md5(concat_ws('/',
                (SELECT concat_ws(':', p.oid, p.xmin,
                    (SELECT r.oid || '.' || r.xmin FROM pg_publication_rel r WHERE prpubid = p.oid AND prrelid = t.oid),
                    (SELECT array_agg(objid ORDER BY objid) FROM pg_depend WHERE refobjid = p.oid
                        AND refclassid = 'pg_publication'::regclass AND classid <> 'pg_publication_rel'::regclass))
                    FROM pg_publication p WHERE pubname = ?::name),
                (SELECT y.oid || '.' || y.xmin FROM pg_class c JOIN pg_type y ON y.oid = reltype WHERE c.oid = t.oid),
                (SELECT array_agg(c.oid ORDER BY c.oid) FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid
                    WHERE inhparent = t.oid AND relpersistence <> 'p')))
                || concat('/',
                    (SELECT n.xmin FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid = t.oid)),
            txid_snapshot_xmin(txid_current_snapshot()),
            CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_insert_lsn() END - '0/0',
            now()
        FROM (SELECT ?::bigint::oid AS oid) t\
        """;

    private static final String IDENTITY = """
        SELECT concat_ws('/', system_identifier,
                CASE WHEN NOT pg_is_in_recovery() THEN left(pg_walfile_name(pg_current_wal_lsn()), 8) END,
                extract(epoch FROM pg_postmaster_start_time()), oid),
            txid_snapshot_xmax(txid_current_snapshot())
        FROM pg_control_system(), pg_database WHERE datname = current_database()\
        """;

    private final Source source;
    private final Connection connection;

    OutboxCatalog(Source source, Connection connection) {
        this.source = source;
        this.connection = connection;
    }

    /// Returns the current identity of the table and the server, for [StartMode#decide].
    Checkpoint identity(long table, CatalogSnapshot snapshot) throws SQLException {
        try (var statement = connection.prepareStatement(IDENTITY);
                var row = statement.executeQuery()) {
            row.next();
            return new Checkpoint(snapshot.publication(), table, row.getString(1), OptionalLong.of(row.getLong(2)));
        }
    }

    /// @param table the table's OID
    CatalogSnapshot snapshot(long table) throws SQLException {
        try (var statement = connection.prepareStatement(LOOK)) {
            statement.setString(1, source.publication());
            statement.setLong(2, table);
            try (var row = statement.executeQuery()) {
                row.next();
                var at = row.getObject(4, OffsetDateTime.class).toInstant();
                return new CatalogSnapshot(row.getString(1), row.getLong(2), row.getLong(3), at);
            }
        }
    }

    /// Returns the slot's confirmed LSN, or empty if there is no slot.
    OptionalLong confirmedLsn() throws SQLException {
        var lsn = SourceDatabase.text(
                connection,
                "SELECT (SELECT confirmed_flush_lsn - '0/0' FROM pg_replication_slots WHERE slot_name = '%s')"
                        .formatted(source.slot()));
        return lsn.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(lsn));
    }
}
