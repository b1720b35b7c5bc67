package io.highwater.outbox.schema;

import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;

/// The table of the outbox, and what the relay needs of it.
public final class OutboxTable {
    /// The outbox, its daily partitions, its publication, and the row that keeps the relay's slot moving.
    public static final Schema SCHEMA =
            new Schema("outbox", "outbox_event", List.of("io/highwater/outbox/schema/1-outbox.sql"));

    private static final Logger LOG = LoggerFactory.getLogger(OutboxTable.class);

    private static final String MAY_READ = """
        SELECT has_table_privilege(oid, 'outbox_event', 'SELECT')
            AND has_table_privilege(oid, 'relay_heartbeat', 'UPDATE')
            AND has_schema_privilege(oid, current_schema(), 'USAGE')
        FROM pg_roles WHERE rolname = :role\
        """;

    private static final String GRANTS = """
        SELECT format('GRANT USAGE ON SCHEMA %2$I TO %1$I; GRANT SELECT ON outbox_event TO %1$I; '
            'GRANT SELECT, INSERT, UPDATE ON relay_heartbeat TO %1$I', :role::text, current_schema())\
        """;

    private static final String IS_PUBLISHED = """
        SELECT EXISTS (SELECT FROM pg_publication WHERE pubname = 'outbox')
            OR EXISTS (SELECT FROM pg_publication_tables WHERE schemaname = current_schema() AND tablename = 'outbox_event')\
        """;

    private static final String PUBLISH = "CREATE PUBLICATION outbox FOR TABLE outbox_event"
            + " WITH (publish = 'insert', publish_via_partition_root = true)";

    private final JdbcTemplate statements;
    private final JdbcClient jdbc;
    private final TransactionOperations transactions;

    public OutboxTable(DataSource database) {
        this.statements = new JdbcTemplate(database);
        this.jdbc = JdbcClient.create(statements);
        this.transactions = new TransactionTemplate(new JdbcTransactionManager(database));
    }

    /// @throws SetupException when the table of this name is another one: the name is common
    public void requireOwn() {
        try {
            statements.execute("SELECT message_key, traceparent FROM outbox_event, outbox_expired_day LIMIT 0");
        } catch (BadSqlGrammarException e) {
            throw new SetupException(
                    "The table outbox_event is not the one of %s, or this user may not read it: rename it, or grant the privilege."
                            .formatted(SCHEMA.scripts().getFirst()),
                    e);
        }
    }

    /// Creates the publication again if it was dropped, and no other one has the table. A failure is logged.
    public void restorePublication() {
        if (isPublished()) {
            return;
        }
        try {
            transactions.executeWithoutResult(transaction -> statements.execute(PUBLISH));
            LOG.warn("The publication outbox was missing and is created again. The relay sends the rows that it"
                    + " missed.");
        } catch (DataAccessException e) { // not the owner, or another instance was faster
            if (!isPublished()) {
                LOG.warn("No relay can read the outbox until its owner runs: {}", PUBLISH);
            }
        }
    }

    private boolean isPublished() {
        return jdbc.sql(IS_PUBLISHED).query(Boolean.class).single();
    }

    /// Lets the relay's role read the outbox. Failing that, it logs what to do: messages are stored all the same.
    public void grantTo(String role) {
        if (mayRead(role).equals(Optional.of(false))) {
            try {
                transactions.executeWithoutResult(transaction -> statements.execute(grantsFor(role)));
            } catch (DataAccessException e) { // not the owner, or another instance is granting the same
                LOG.atDebug().setCause(e).log("could not grant the relay's privileges");
            }
        }
        checkAccessOf(role);
    }

    /// Logs what to do if the relay's role cannot read the outbox.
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

    /// Empty when there is no such role.
    private Optional<Boolean> mayRead(String role) {
        return jdbc.sql(MAY_READ).param("role", role).query(Boolean.class).optional();
    }

    private String grantsFor(String role) {
        return jdbc.sql(GRANTS).param("role", role).query(String.class).single();
    }
}
