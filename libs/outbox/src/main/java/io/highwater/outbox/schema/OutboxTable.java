package io.highwater.outbox.schema;

import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.Publication;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.SetupTransactions;
import io.highwater.outbox.internal.schema.Tables;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Checks and sets up the outbox table, including the publication and the privileges that the relay needs.
public final class OutboxTable {
    public static final String NAME = "outbox_event";

    /// The schema of the outbox table, its daily partitions and its publication.
    public static final Schema SCHEMA = new Schema(
            "outbox",
            NAME,
            List.of(
                    "io/highwater/outbox/schema/1-outbox.sql",
                    "io/highwater/outbox/schema/2-outbox-headers.sql",
                    "io/highwater/outbox/schema/3-outbox-binary.sql"),
            List.of(
                    new Schema.Mark(
                            1, NAME, "topic", "message_key", "subject", "traceparent", "tracestate", "causation_id"),
                    new Schema.Mark(1, "outbox_expired_day", "table_name", "end_lsn"),
                    new Schema.Mark(2, NAME, "headers"),
                    new Schema.Mark(3, NAME, "binary_topic", "binary_key", "binary_content_type")));

    private static final Logger LOG = LoggerFactory.getLogger(OutboxTable.class);

    private static final String MAY_READ = """
        SELECT has_table_privilege(oid, 'outbox_event', 'SELECT')
            AND has_schema_privilege(oid, :schema::text, 'USAGE')
        FROM pg_roles WHERE rolname = :role\
        """;

    /// Grants schema usage only if missing: a redundant grant makes the relay backfill its other outboxes.
    private static final String GRANTS = """
        SELECT concat(
            CASE WHEN NOT has_schema_privilege(:role::name, :schema::text, 'USAGE')
                THEN format('GRANT USAGE ON SCHEMA %I TO %I; ', :schema::text, :role::text) END,
            format('GRANT SELECT ON outbox_event TO %I', :role::text))\
        """;

    private final JdbcTemplate statements;
    private final JdbcClient jdbc;
    private final SetupTransactions transactions;
    private final Tables tables;
    private final Catalog catalog;
    private final Publication publication;

    public OutboxTable(DataSource database) {
        this(database, Tables.DEFAULT, "");
    }

    /// @param publication the publication name; empty to choose one automatically
    public OutboxTable(DataSource database, Tables tables, String publication) {
        this.statements = new JdbcTemplate(database);
        this.jdbc = JdbcClient.create(statements);
        this.transactions = new SetupTransactions(database);
        this.tables = tables;
        this.catalog = new Catalog(jdbc, tables);
        this.publication = new Publication(database, tables, publication);
    }

    /// @throws SetupException if an unrelated table has the outbox's name, or this user may not read the outbox
    public void requireOwn() {
        catalog.requireOwn(SCHEMA);
        try {
            statements.execute(tables.in("SELECT FROM outbox_event, outbox_expired_day LIMIT 0"));
        } catch (BadSqlGrammarException e) {
            throw new SetupException(
                    tables.in("This user may not read outbox_event and outbox_expired_day: grant the privilege."), e);
        }
    }

    /// Recreates the publication if the table is not published. A failure is logged.
    public void restorePublication() {
        if (publication.exists()) {
            return;
        }
        try {
            transactions.run(() -> {
                if (!publication.exists()) {
                    publication.create();
                    LOG.warn("The outbox was not published, and is now. The relay sends the rows that it missed.");
                }
            });
        } catch (DataAccessException e) { // This user does not own the table.
            LOG.warn("No relay can read the outbox until its owner runs: {}", publication.statement());
        }
    }

    /// Drops a publication `outbox` left over from a dropped table, before a script creates it again.
    ///
    /// @throws SetupException if the publication is in use
    public void freeUsualPublication() {
        publication.freeUsualName();
    }

    /// Grants the relay's role read access. A failure only logs the remedy, because messages can still be stored.
    public void grantTo(String role) {
        if (mayRead(role).equals(Optional.of(false))) {
            try {
                transactions.run(() -> statements.execute(grantsFor(role)));
            } catch (DataAccessException e) { // This user does not own the table.
                LOG.atDebug().setCause(e).log("could not grant the relay's privileges");
            }
        }
        checkAccessOf(role);
    }

    /// Logs the remedy if the relay's role cannot read the outbox.
    public void checkAccessOf(String role) {
        var mayRead = mayRead(role);
        if (mayRead.isEmpty()) {
            LOG.warn(
                    "No relay can read the outbox, because the role {} does not exist: create it with LOGIN and"
                            + " REPLICATION and start again, or set highwater.outbox.relay-role.",
                    role);
        } else if (!mayRead.get()) {
            LOG.warn("No relay can read the outbox until its owner runs: {}", grantsFor(role));
        }
    }

    /// Returns whether the role may read the outbox, or empty if the role does not exist.
    private Optional<Boolean> mayRead(String role) {
        return jdbc.sql(tables.in(MAY_READ))
                .param("schema", catalog.schemaOf(NAME))
                .param("role", role)
                .query(Boolean.class)
                .optional();
    }

    private String grantsFor(String role) {
        return jdbc.sql(tables.in(GRANTS))
                .param("schema", catalog.schemaOf(NAME))
                .param("role", role)
                .query(String.class)
                .single();
    }
}
