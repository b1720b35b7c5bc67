package io.highwater.outbox.internal.scheduling;

import static java.util.stream.Collectors.joining;

import io.highwater.outbox.internal.row.Column;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.schema.SetupException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `outbox_scheduled_message`, and its startup checks.
public final class ScheduledMessageTable {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledMessageTable.class);
    private static final String NAME = "outbox_scheduled_message";

    public static final Schema SCHEMA = new Schema(
            "scheduled messages",
            NAME,
            List.of("io/highwater/outbox/scheduling/1-scheduled-messages.sql"),
            List.of(new Schema.Mark(1, NAME, "row_id", "previous_state", "due_at", "a unique key (name)")));

    /// The SQL assignments that clear the content of a sent or cancelled named message, keeping name and id.
    static final String END = "ended_at = now(), retry_at = NULL, error = NULL, " + eachColumn("%s = NULL");

    private final JdbcClient jdbc;
    private final Tables tables;
    private final Catalog catalog;

    public ScheduledMessageTable(JdbcClient jdbc, Tables tables) {
        this.jdbc = jdbc;
        this.tables = tables;
        this.catalog = new Catalog(jdbc, tables);
    }

    /// @throws SetupException if the outbox table's column `headers` is the application's own
    public void requireHeadersColumn() {
        if (!catalog.hasPlainColumn("outbox_event", "headers", "text")) {
            throw new SetupException(tables.in("Scheduled messages need the column headers of outbox_event as nullable"
                    + " text without a default: rename your own column, and start again."));
        }
    }

    /// Warns if messages are waiting although scheduling is disabled, so that they are not stranded unnoticed.
    public void warnOfWaitingMessages() {
        try {
            if (catalog.versionOf(SCHEMA) > 0 && hasWaitingMessages()) {
                LOG.warn(
                        "Messages wait in {}, but this instance does not send them: set"
                                + " highwater.outbox.scheduling.enabled=true, unless another instance has it.",
                        tables.nameOf(NAME));
            }
        } catch (SetupException | DataAccessException e) {
            LOG.atDebug().setCause(e).log("the table {} is not this application's", tables.nameOf(NAME));
        }
    }

    private boolean hasWaitingMessages() {
        return jdbc.sql(tables.in(
                        "SELECT min(due_at) IS NOT NULL FROM outbox_scheduled_message WHERE state = 'WAITING'"))
                .query(Boolean.class)
                .single();
    }

    /// Returns a comma-separated SQL list, with `format` applied to the name of each message column.
    static String eachColumn(String format) {
        return Column.ALL.stream()
                .map(column -> format.formatted(column.name()))
                .collect(joining(", "));
    }
}
