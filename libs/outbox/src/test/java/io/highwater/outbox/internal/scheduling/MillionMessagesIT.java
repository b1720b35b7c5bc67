package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.scheduling.ScheduledMessage.State.PAUSED;
import static io.highwater.outbox.scheduling.ScheduledMessage.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.scheduling.ScheduleQuery;
import io.highwater.testing.TestDatabase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Compares the rows that PostgreSQL reads at a thousand and at a million waiting messages, which
/// unlike a time does not
/// depend on the machine. The session keeps the plans that it made for the small table.
@Tag("full")
class MillionMessagesIT {
    /// All messages of a call have one due time, as in a campaign.
    private static final String FILL = """
        INSERT INTO outbox_scheduled_message (name, due_at, id, source, topic, message_key, type, subject, payload)
        SELECT 'reminder/' || n, now() + interval '1 day', '00000000-0000-0000-0000-000000000000', '/', 't', 'k', 'T', '', '{}'
        FROM generate_series(?::int, ?::int) AS n\
        """;

    private static final String ROWS_READ = """
        SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class WHERE relname LIKE 'outbox_scheduled_message%'\
        """;

    private final SchedulingApplication application = new SchedulingApplication();
    private final SingleConnectionDataSource session = new SingleConnectionDataSource(
            TestDatabase.jdbcUrl(application.name), application.name, application.name, true);
    private final ScheduledMessageTable table = new ScheduledMessageTable(session, Tables.DEFAULT);

    @Test
    void aPageAndAnIdlePollReadNoMoreThanAtAThousand() {
        try (session) {
            table.migrate();
            var declared = new DeclaredSchedules(List::of);
            var queries = new ScheduledMessageQueries(table, declared);
            var calls = new LinkedHashMap<String, Runnable>();
            calls.put("idle poll", new OverdueMessages(table, declared)::oldest);
            calls.put("look for messages", table::hasMessages);
            calls.put("first page", () -> queries.list(ScheduleQuery.ALL));
            calls.put(
                    "next page",
                    () -> queries.list(ScheduleQuery.ALL.withCursor(
                            queries.list(ScheduleQuery.ALL).nextCursor())));
            calls.put("waiting", () -> queries.list(ScheduleQuery.ALL.withState(WAITING)));
            calls.put("paused", () -> queries.list(ScheduleQuery.ALL.withState(PAUSED)));
            calls.put("common name", () -> queries.list(ScheduleQuery.ALL.withName("reminder/")));
            calls.put("late name", () -> queries.list(ScheduleQuery.ALL.withName("reminder/999")));
            calls.put("unknown name", () -> queries.list(ScheduleQuery.ALL.withName("other/")));

            table.sql(FILL).params(1, 1_000).update();
            var atAThousand = rowsRead(calls);
            table.sql(FILL).params(1_001, 1_000_000).update();

            assertThat(atAThousand.get("first page")).isPositive();
            assertThat(rowsRead(calls))
                    .allSatisfy((call, rows) -> assertThat(rows).as(call).isLessThan(200));
        }
    }

    private Map<String, Long> rowsRead(Map<String, Runnable> calls) {
        table.sql("ANALYZE outbox_scheduled_message").update();
        var read = new LinkedHashMap<String, Long>();
        var transactions = new TransactionTemplate(new JdbcTransactionManager(session));
        calls.forEach((name, call) -> transactions.executeWithoutResult(_ -> {
            // The driver prepares a statement at its fifth use, and PostgreSQL may keep a plan after five more.
            for (var use = 0; use < 12; use++) {
                var before = table.sql(ROWS_READ).query(Long.class).single();
                call.run();
                read.merge(name, table.sql(ROWS_READ).query(Long.class).single() - before, Math::max);
            }
        }));
        return read;
    }
}
