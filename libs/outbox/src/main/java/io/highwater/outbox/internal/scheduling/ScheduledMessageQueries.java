package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.internal.scheduling.DeclaredSchedules.IS_SENT_HERE;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.ADVANCED;
import static java.time.temporal.ChronoUnit.MICROS;

import io.highwater.outbox.scheduling.ScheduleQuery;
import io.highwater.outbox.scheduling.ScheduledMessage;
import io.highwater.outbox.scheduling.ScheduledMessage.State;
import io.highwater.outbox.scheduling.ScheduledMessages.Page;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.util.Assert;

/// Reads scheduled messages for an operator. A page begins in an index where the previous one ended, so its cost does
/// not grow with the table.
///
/// Thread-safety: any thread.
final class ScheduledMessageQueries {
    private static final String STATE = "CASE WHEN " + IS_SENT_HERE + " THEN state ELSE 'STOPPED' END";

    private static final String COLUMNS = """
        SELECT row_id, name, %s AS shown_state, coalesce(topic, binary_topic) AS topic, message_key, type, due_at,
            due_at + %s AS shown_due_at, recurrence, error
        FROM outbox_scheduled_message WHERE ended_at IS NULL /*[AND tenant = :tenant]*/\
        """.formatted(STATE, ADVANCED);

    /// `CASE` hides the filters from the planner, which would leave the index if it took them to be selective.
    private static final String MATCHES = """
        CASE WHEN :state::text <> %s THEN false
            WHEN :text = '' THEN true
            ELSE strpos(lower(concat_ws(' ', name, topic, binary_topic, message_key, type)), lower(:text)) > 0 END\
        """.formatted(STATE);

    private static final String BY_TIME = """
        SELECT page.* FROM unnest(:stored::text[]) AS wanted, LATERAL (
            %s AND state = wanted AND (due_at, row_id) > (:time::timestamptz, :rowId::bigint) AND %s
            ORDER BY due_at, row_id LIMIT %%1$s) AS page
        ORDER BY due_at, row_id LIMIT %%1$s\
        """.formatted(COLUMNS, MATCHES);

    /// Names no state, so PostgreSQL reads the table in sequence. For a rare text, the index is ten times slower.
    private static final String BY_TEXT = """
        %s AND (due_at, row_id) > (:time::timestamptz, :rowId::bigint) AND %s ORDER BY due_at, row_id LIMIT %%s\
        """.formatted(COLUMNS, MATCHES);

    private static final String BY_NAME = """
        %s AND name IS NOT NULL AND name COLLATE "C" ^@ :name AND name COLLATE "C" > :cursor AND %s
        ORDER BY name COLLATE "C" LIMIT %%s\
        """.formatted(COLUMNS, MATCHES);

    /// The due time in microseconds since the epoch, and the id.
    private static final Pattern CURSOR = Pattern.compile("(\\d{1,17})-(\\d{1,18})");

    private static final OffsetDateTime EPOCH = Instant.EPOCH.atOffset(ZoneOffset.UTC);

    private final ScheduledMessageTable table;
    private final DeclaredSchedules declared;

    private record Found(ScheduledMessage message, OffsetDateTime storedDueAt) {}

    ScheduledMessageQueries(ScheduledMessageTable table, DeclaredSchedules declared) {
        this.table = table;
        this.declared = declared;
    }

    Page list(ScheduleQuery query) {
        var isByName = !query.name().isEmpty();
        var byTimeOrText = query.text().isEmpty() ? BY_TIME : BY_TEXT;
        var statement = table.sql((isByName ? BY_NAME : byTimeOrText).formatted(query.size() + 1))
                .param("declared", declared.names())
                .param("state", Objects.toString(query.state(), null), Types.VARCHAR)
                .param("text", query.text());
        if (isByName) {
            statement = statement.param("name", query.name()).param("cursor", query.cursor());
        } else {
            var cursor = CURSOR.matcher(query.cursor().isEmpty() ? "0-0" : query.cursor());
            Assert.isTrue(cursor.matches(), "the cursor is not one of this list");
            statement = statement
                    .param("stored", storedStatesOf(query))
                    .param("time", EPOCH.plus(Long.parseLong(cursor.group(1)), MICROS))
                    .param("rowId", Long.parseLong(cursor.group(2)));
        }
        var found = statement.query((row, _) -> foundOf(row)).list();
        var messages = found.stream().limit(query.size()).map(Found::message).toList();
        if (found.size() <= query.size()) {
            return new Page(messages, null);
        }
        var last = found.get(query.size() - 1);
        var byTime =
                MICROS.between(EPOCH, last.storedDueAt()) + "-" + last.message().id();
        return new Page(messages, isByName ? last.message().name() : byTime);
    }

    private static String[] storedStatesOf(ScheduleQuery query) {
        return switch (query.state()) {
            case null -> new String[] {"WAITING", "RECURRING", "PAUSED"};
            case STOPPED -> new String[] {"RECURRING", "PAUSED"};
            case State state -> new String[] {state.name()};
        };
    }

    /// @param condition an SQL condition with the parameter `:value`
    Optional<ScheduledMessage> find(String condition, Object value) {
        return table.sql(COLUMNS + " AND " + condition)
                .param("declared", declared.names())
                .param("value", value)
                .query((row, _) -> foundOf(row).message())
                .optional();
    }

    private Found foundOf(ResultSet row) throws SQLException {
        var message = new ScheduledMessage(
                row.getLong("row_id"),
                row.getString("name"),
                State.valueOf(row.getString("shown_state")),
                row.getString("topic"),
                row.getString("message_key"),
                row.getString("type"),
                row.getObject("shown_due_at", OffsetDateTime.class).toInstant(),
                row.getString("recurrence"),
                row.getString("error"),
                table.tenant());
        return new Found(message, row.getObject("due_at", OffsetDateTime.class));
    }
}
