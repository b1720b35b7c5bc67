package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.internal.scheduling.DeclaredSchedules.IS_SENT_HERE;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageStore.timestampOf;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.eachColumn;
import static java.time.temporal.ChronoUnit.MICROS;

import io.highwater.outbox.scheduling.Missed;
import io.highwater.outbox.scheduling.Recurrence;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataRetrievalFailureException;
import tools.jackson.databind.json.JsonMapper;

/// Sends the due occurrences of recurring schedules. It reads the rows, computes their next times, and then renews
/// them and inserts their messages in one statement. That skips each row that has changed since the read, so of several
/// instances exactly one sends an occurrence.
///
/// Thread-safety: any thread.
final class OccurrenceMover implements Mover {
    /// The version is the id of the transaction that last changed the row.
    private static final String READ = """
        SELECT row_id, xmin::text AS version, id::text, recurrence, missed, due_at, advanced_micros, headers,
            octet_length(payload) + octet_length(headers) AS bytes
        FROM outbox_scheduled_message WHERE\s""";

    private static final String IS_DUE = "due_at <= :now AND " + IS_SENT_HERE;

    private static final String NEXT_BATCH = "ended_at IS NULL AND state = 'RECURRING' AND retry_at IS NULL AND "
            + IS_DUE + " /*[AND tenant = :tenant]*/ ORDER BY due_at LIMIT %s FOR UPDATE SKIP LOCKED";

    private static final String WRITE =
            """
        WITH planned AS (
            SELECT * FROM ROWS FROM (json_to_recordset(?::json)
                AS ("rowId" bigint, version text, next timestamptz, "messageId" uuid, "messageHeaders" text))
            WITH ORDINALITY),
        renewed AS (
            UPDATE outbox_scheduled_message AS stored SET due_at = next, retry_at = NULL, error = NULL FROM planned
            WHERE row_id = "rowId" AND stored.xmin::text = version AND row_id = ANY (ARRAY(
                SELECT row_id FROM outbox_scheduled_message
                WHERE row_id = ANY (ARRAY(SELECT "rowId" FROM planned)) FOR UPDATE SKIP LOCKED))
            RETURNING stored.*)
        INSERT INTO outbox_event (id, source, %s)
        SELECT "messageId", source, %s FROM renewed JOIN planned ON row_id = "rowId"
        WHERE "messageId" IS NOT NULL ORDER BY ordinality\
        """.formatted(eachColumn("%s"), eachColumn("%s").replace("headers", "\"messageHeaders\""));

    private final ScheduledMessageTable table;
    private final DeclaredSchedules declared;
    private final InstantSource databaseClock;

    record Stored(
            long rowId,
            String version,
            String id,
            String recurrence,
            Missed missed,
            OffsetDateTime dueAt,
            long advancedMicros,
            String headers,
            long bytes) {}

    /// A message to send and the row's next due time. Without a message, the row is only renewed.
    record Step(
            long rowId,
            String version,
            Instant next,
            @Nullable UUID messageId,
            @Nullable String messageHeaders) {}

    OccurrenceMover(ScheduledMessageTable table, DeclaredSchedules declared, InstantSource databaseClock) {
        this.table = table;
        this.declared = declared;
        this.databaseClock = databaseClock;
    }

    @Override
    public boolean moveBatch(int size) {
        var steps = planBatch(size);
        write(steps);
        return !steps.isEmpty();
    }

    @Override
    public List<Long> nextBatch(int size) {
        return read(NEXT_BATCH.formatted(size), databaseClock.instant()).stream()
                .map(Stored::rowId)
                .toList();
    }

    @Override
    public void moveOne(long rowId) {
        write(plan(one(rowId) + " AND state || '' = 'RECURRING' AND " + IS_DUE, 1));
    }

    /// Sends an extra occurrence of a schedule that the caller's transaction has locked. The schedule keeps its place.
    void sendExtra(long rowId) {
        var now = databaseClock.instant();
        var row = read(one(rowId), now).getFirst();
        var extra = new Occurrence(now.plus(row.advancedMicros(), MICROS), 1);
        write(List.of(stepOf(row, extra, row.dueAt().toInstant())));
    }

    private static String one(long rowId) {
        return "row_id = " + rowId;
    }

    List<Step> planBatch(int size) {
        return plan(NEXT_BATCH.formatted(size), size);
    }

    private List<Step> plan(String condition, int size) {
        var now = databaseClock.instant();
        var steps = new ArrayList<Step>();
        var bytes = 0L;
        for (var row : read(condition, now)) {
            var room = Math.min(size - steps.size(), Math.ceilDiv(MAX_BATCH_BYTES - bytes, row.bytes()));
            if (room <= 0) {
                break;
            }
            var due = dueOf(row, now, (int) room);
            var next = due.next().minus(row.advancedMicros(), MICROS);
            due.messages().forEach(occurrence -> steps.add(stepOf(row, occurrence, next)));
            if (due.messages().isEmpty()) {
                steps.add(new Step(row.rowId(), row.version(), next, null, null));
            }
            bytes += row.bytes() * due.messages().size();
        }
        return steps;
    }

    private static DueOccurrences dueOf(Stored row, Instant now, int limit) {
        var first = row.dueAt().toInstant();
        var advanced = row.advancedMicros();
        try {
            var recurrence = Recurrence.parse(row.recurrence());
            return advanced == 0
                    ? DueOccurrences.of(recurrence, row.missed(), first, now, limit)
                    : DueOccurrences.simulated(
                            recurrence, row.missed(), first.plus(advanced, MICROS), now.plus(advanced, MICROS));
        } catch (DateTimeException | IllegalArgumentException e) { // Such as a zone that this JDK does not know yet.
            throw new DataRetrievalFailureException("the recurrence " + row.recurrence() + " is unreadable", e);
        }
    }

    private static Step stepOf(Stored row, Occurrence occurrence, Instant next) {
        return new Step(row.rowId(), row.version(), next, occurrence.idIn(row.id()), occurrence.addTo(row.headers()));
    }

    private List<Stored> read(String condition, Instant now) {
        return table.sql(READ + condition)
                .param("now", timestampOf(now))
                .param("declared", declared.names())
                .query((row, _) -> new Stored(
                        row.getLong("row_id"),
                        row.getString("version"),
                        row.getString("id"),
                        row.getString("recurrence"),
                        Missed.valueOf(row.getString("missed")),
                        row.getObject("due_at", OffsetDateTime.class),
                        row.getLong("advanced_micros"),
                        row.getString("headers"),
                        row.getLong("bytes")))
                .list();
    }

    void write(List<Step> steps) {
        if (!steps.isEmpty()) {
            table.sql(WRITE)
                    .param(JsonMapper.shared().writeValueAsString(steps))
                    .update();
        }
    }
}
