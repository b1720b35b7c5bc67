package io.highwater.outbox.internal.scheduling;

import static java.util.stream.Collectors.joining;

import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.row.Column;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.transaction.AutoCommit;
import io.highwater.outbox.schema.SetupException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `outbox_scheduled_message`. An application that schedules nothing may lack it, so it is required only at
/// its first use.
///
/// Thread-safety: any thread.
public final class ScheduledMessageTable {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledMessageTable.class);
    private static final String NAME = "outbox_scheduled_message";

    public static final Schema SCHEMA = new Schema(
            "scheduled messages",
            NAME,
            List.of(
                    "io/highwater/outbox/scheduling/1-scheduled-messages.sql",
                    "io/highwater/outbox/scheduling/2-recurring-messages.sql"),
            List.of(
                    new Schema.Mark(
                            1,
                            NAME,
                            "row_id",
                            "previous_state",
                            "due_at",
                            "a unique key (name) or a unique key (name, tenant)"),
                    new Schema.Mark(2, NAME, "recurrence", "missed", "declared", "advanced_micros")));

    /// The SQL assignments that clear the content of a sent or cancelled message, keeping name and id.
    static final String END = "ended_at = now(), retry_at = NULL, error = NULL, recurrence = NULL, declared = false, "
            + eachColumn("%s = NULL");

    /// The SQL that continues a condition with that for the current tenant's rows.
    static final String OF_TENANT = "/*[AND tenant = :tenant]*/";

    /// The SQL expression for how far a test has advanced a row's time.
    static final String ADVANCED = "advanced_micros * interval '1 microsecond'";

    private final Schema schema;
    private final JdbcClient jdbc;
    private final Tables tables;
    private final Catalog catalog;
    private final Schemas schemas;
    private final AutoCommit autoCommit;
    private volatile boolean isCurrent;
    private volatile boolean isInUse;

    public ScheduledMessageTable(DataSource database, Tables tables) {
        this.jdbc = JdbcClient.create(database);
        this.tables = tables;
        this.schema =
                SCHEMA.forTenants(tables, "io/highwater/outbox/scheduling/tenants.sql", "a unique key (name, tenant)");
        this.autoCommit = new AutoCommit(database);
        this.catalog = new Catalog(jdbc, tables);
        this.schemas = new Schemas(database, tables, "");
    }

    /// Creates or upgrades the table. If it cannot be created, this is only logged.
    ///
    /// @throws SetupException if the table exists and cannot be upgraded, because messages may wait in it
    public void migrate() {
        try {
            schemas.migrate(schema);
        } catch (SetupException e) {
            if (exists()) {
                throw e;
            }
            LOG.warn("Scheduled messages will be refused. {}", LogText.of(e.getMessage()));
        }
    }

    /// @throws SetupException if the table exists, and lacks a script
    public void validate() {
        if (exists()) {
            schemas.validate(schema);
        }
    }

    /// @throws SetupException if the poller would miss a tenant's messages
    void requireTenantRows() {
        if (exists()) {
            catalog.requireTenantRows(NAME, "ended_at IS NULL AND NOT declared");
        }
    }

    /// Checks that a message could be stored and sent. From then on, the table [is in use][#isInUse].
    ///
    /// @throws SetupException if the table is missing or outdated, or the outbox has a foreign column `headers`
    public void use() {
        if (isInUse) {
            return;
        }
        schemas.validate(schema);
        if (!catalog.hasPlainColumn("outbox_event", "headers", "text")) {
            throw new SetupException(tables.in("Scheduled messages need the column headers of outbox_event as nullable"
                    + " text without a default: rename your own column."));
        }
        isInUse = true;
    }

    /// Whether this instance has scheduled a message, or has found one.
    boolean isInUse() {
        return isInUse;
    }

    private boolean exists() {
        return version() > 0;
    }

    /// Returns the number of applied scripts, which is 0 for an unrelated table of this name.
    private int version() {
        try {
            return catalog.versionOf(schema);
        } catch (SetupException unrelatedTable) {
            return 0;
        }
    }

    /// Whether the table exists with all of its scripts. Once it does, the catalog is not read again.
    boolean isCurrent() {
        if (!isCurrent && version() == schema.scripts().size()) {
            isCurrent = true;
        }
        return isCurrent;
    }

    /// Whether any message has not ended. It is false while the database is down or is not PostgreSQL, which an
    /// application that schedules nothing need not report here.
    ///
    /// @throws DataAccessException if the table exists and cannot be read, as without a privilege
    boolean hasMessages() {
        try {
            return autoCommit.execute(_ -> (isCurrent() || exists())
                    && sql("SELECT min(state) IS NOT NULL FROM outbox_scheduled_message WHERE ended_at IS NULL")
                            .query(Boolean.class)
                            .single());
        } catch (DataAccessException e) {
            if (isCurrent && Failure.of(e) != Failure.INFRASTRUCTURE) {
                throw e;
            }
            return false;
        }
    }

    /// Returns the current tenant, or null in an application without tenants.
    @Nullable
    String tenant() {
        return tables.tenant().hasTenants() ? tables.tenant().get() : null;
    }

    /// Returns the time by the database's clock.
    public Instant now() {
        return jdbc.sql("SELECT clock_timestamp()")
                .query(OffsetDateTime.class)
                .single()
                .toInstant();
    }

    /// Begins a statement that uses the default names of the tables.
    JdbcClient.StatementSpec sql(String statement) {
        return tables.sql(jdbc, statement);
    }

    /// Returns a comma-separated SQL list, with `format` applied to the name of each message column.
    static String eachColumn(String format) {
        return Column.ALL.stream()
                .map(column -> format.formatted(column.name()))
                .collect(joining(", "));
    }
}
