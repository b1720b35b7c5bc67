package io.highwater.outbox.internal.housekeeping;

import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.schema.OutboxTable;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Manages the daily partitions of `outbox_event`: creates them in advance, and drops them once they are published.
///
/// A partition is dropped in two steps. When it is older than the retention, the current LSN is recorded for it; all of
/// its rows precede that LSN. It is dropped when every logical replication slot of the database has confirmed the LSN,
/// and one of them is known to send this outbox. A slot does not show which table it reads, and a new slot confirms
/// all earlier rows before they are sent. So the relay holds an advisory lock while its slot can be trusted.
///
/// Several instances of a service may run this concurrently; those that do not get the advisory lock skip the work.
public final class OutboxDays {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxDays.class);
    private static final int DAYS_AHEAD = 3;
    private static final String OUTBOX = "outbox_event";
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);

    /// The first key of the advisory lock ("outb" in ASCII). The second is the table's OID.
    private static final int LOCK = 0x6f757462;

    /// The first key of the relay's advisory lock ("sent" in ASCII). The second is the table's OID.
    private static final int RELAYS_LOCK = 0x73656e74;

    /// The LSN up to which the outbox is sent; no row if no slot is known to send it.
    private static final String CONFIRMED = """
        SELECT min(confirmed_flush_lsn) FROM pg_replication_slots
        WHERE database = current_database() AND slot_type = 'logical'
        HAVING bool_and(wal_status <> 'lost') AND (
          bool_or(active AND slot_name = coalesce(nullif(:connectSlot, ''), 'connect_relay_' || current_database()))
          OR EXISTS (SELECT FROM pg_locks JOIN pg_database ON pg_database.oid = pg_locks.database
                     WHERE datname = current_database() AND locktype = 'advisory' AND objsubid = 2
                       AND classid = :relaysLock::oid AND objid = 'outbox_event'::regclass))\
        """;

    private final JdbcClient jdbc;
    private final Tables tables;
    private final Catalog catalog;
    private final TransactionOperations transactions;
    private final String connectSlot;
    private final Duration lockTimeout;

    /// @param connectSlot see [HousekeepingSettings]
    public OutboxDays(JdbcClient jdbc, Tables tables, TransactionOperations transactions, String connectSlot) {
        this(jdbc, tables, transactions, connectSlot, LOCK_TIMEOUT);
    }

    OutboxDays(
            JdbcClient jdbc,
            Tables tables,
            TransactionOperations transactions,
            String connectSlot,
            Duration lockTimeout) {
        this.connectSlot = connectSlot;
        this.jdbc = jdbc;
        this.tables = tables;
        this.catalog = new Catalog(jdbc, tables);
        this.transactions = transactions;
        this.lockTimeout = lockTimeout;
    }

    /// Creates the missing partitions for `today` and the next days.
    ///
    /// After a long downtime of the service, rows end up in the default partition, which is never dropped.
    /// Partitions for their days are created too, and the rows are moved there.
    public void createAhead(LocalDate today) {
        catalog.requireOwn(OutboxTable.SCHEMA);
        var days = new TreeSet<>(strayDays());
        for (var day = today; !day.isAfter(today.plusDays(DAYS_AHEAD)); day = day.plusDays(1)) {
            days.add(day);
        }
        days.forEach(this::create);
    }

    private List<LocalDate> strayDays() {
        return jdbc.sql("SELECT DISTINCT (created_at AT TIME ZONE 'UTC')::date FROM " + defaultPartition())
                .query((row, number) -> row.getObject(1, LocalDate.class))
                .list();
    }

    private void create(LocalDate day) {
        try {
            transactions.executeWithoutResult(transaction -> {
                var table = qualified(tableOf(day));
                if (lock() && !exists(table)) {
                    boundTheWait();
                    createWithRows(table, startOf(day), startOf(day.plusDays(1)));
                }
            });
        } catch (DataAccessException e) {
            // Until the next attempt, rows of that day go to the default partition.
            LOG.atWarn()
                    .addKeyValue("table", tableOf(day))
                    .addKeyValue("error", e.getMessage())
                    .log("could not create the outbox partition {}: {}", tableOf(day), e.getMessage());
        }
    }

    /// Moves the day's rows into a new partition. The relay does not see this: only outbox inserts are published.
    private void createWithRows(String table, String from, String until) {
        var strays = defaultPartition();
        for (var statement : List.of(
                "LOCK TABLE %4$s",
                "CREATE TABLE %1$s (LIKE outbox_event INCLUDING DEFAULTS INCLUDING CONSTRAINTS)",
                """
                WITH stray AS (
                    DELETE FROM %4$s WHERE created_at >= '%2$s' AND created_at < '%3$s' RETURNING *)
                INSERT INTO %1$s SELECT * FROM stray\
                """,
                "ALTER TABLE outbox_event ATTACH PARTITION %1$s FOR VALUES FROM ('%2$s') TO ('%3$s')")) {
            jdbc.sql(tables.in(statement).formatted(table, from, until, strays)).update();
        }
    }

    /// Drops the partitions before `firstKept` that the relay has confirmed, and returns their names.
    public List<String> dropBefore(LocalDate firstKept) {
        catalog.requireOwn(OutboxTable.SCHEMA);
        transactions.executeWithoutResult(transaction -> note(firstKept));
        return transactions.execute(transaction -> lock() ? dropConfirmed() : List.<String>of());
    }

    /// Whether the rows that were committed before this LSN are sent, by the rule for dropping a partition.
    public boolean hasRelayConfirmed(String lsn) {
        return jdbc.sql(tables.in("SELECT coalesce(:lsn::pg_lsn <= (%s), false)".formatted(CONFIRMED)))
                .param("lsn", lsn)
                .param("connectSlot", connectSlot)
                .param("relaysLock", RELAYS_LOCK)
                .query(Boolean.class)
                .single();
    }

    private void note(LocalDate firstKept) {
        jdbc.sql(tables.in("""
            INSERT INTO outbox_expired_day (table_name, end_lsn)
            SELECT child.relname, pg_current_wal_lsn()
            FROM pg_inherits
                JOIN pg_class child ON child.oid = pg_inherits.inhrelid
            WHERE inhparent = 'outbox_event'::regclass
                AND child.relname ~ '^outbox_event_[0-9]{8}$'
                AND child.relname < :first
            ON CONFLICT DO NOTHING\
            """)).param("first", tableOf(firstKept)).update();
    }

    /// Drops only attached partitions: an operator may have detached one to archive it.
    private List<String> dropConfirmed() {
        boundTheWait();
        var days = jdbc.sql(tables.in("""
            WITH confirmed AS (
                DELETE FROM outbox_expired_day WHERE end_lsn <= (%s)
                RETURNING table_name)
            SELECT inhrelid::regclass::text
            FROM confirmed JOIN pg_class ON relname = table_name JOIN pg_inherits ON inhrelid = oid
            WHERE inhparent = 'outbox_event'::regclass ORDER BY table_name\
            """.formatted(CONFIRMED)))
                .param("connectSlot", connectSlot)
                .param("relaysLock", RELAYS_LOCK)
                .query((row, number) -> row.getString(1))
                .list();
        for (var table : days) {
            jdbc.sql("DROP TABLE " + table).update();
            LOG.atInfo().addKeyValue("table", table).log("dropped the outbox partition {}", table);
        }
        var kept = jdbc.sql(tables.in("SELECT count(*) FROM outbox_expired_day"))
                .query(Integer.class)
                .single();
        if (kept > DAYS_AHEAD + 1) { // Up to this many partitions may expire together after a downtime.
            LOG.warn(
                    "{} expired daily partitions of the outbox are kept until its relay runs, and every replication slot of"
                            + " the database has passed them; if Kafka Connect sends the outbox, set"
                            + " highwater.outbox.connect-slot",
                    kept);
        }
        return days;
    }

    /// Sets lock and idle timeouts. A statement that waits for the table lock, such as behind a relay's snapshot,
    /// would block every insert. So would an instance that becomes unreachable while it holds the lock.
    private void boundTheWait() {
        jdbc.sql("SET LOCAL lock_timeout = %s".formatted(lockTimeout.toMillis()))
                .update();
        jdbc.sql("SET LOCAL idle_in_transaction_session_timeout = '30s'").update();
    }

    private boolean lock() {
        return jdbc.sql(tables.in("SELECT pg_try_advisory_xact_lock(:lock, 'outbox_event'::regclass::int)"))
                .param("lock", LOCK)
                .query(Boolean.class)
                .single();
    }

    private boolean exists(String table) {
        return jdbc.sql("SELECT to_regclass(:table) IS NOT NULL")
                .param("table", table)
                .query(Boolean.class)
                .single();
    }

    private String defaultPartition() {
        return qualified(tables.nameOf("outbox_event_default"));
    }

    private String qualified(String partition) {
        return Tables.quoted(catalog.schemaOf(OUTBOX)) + "." + Tables.quoted(partition);
    }

    private String tableOf(LocalDate day) {
        return tables.nameOf(OUTBOX) + "_" + day.format(DateTimeFormatter.BASIC_ISO_DATE);
    }

    private static String startOf(LocalDate day) {
        return day + " 00:00:00+00";
    }
}
