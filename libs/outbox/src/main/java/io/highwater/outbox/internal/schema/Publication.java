package io.highwater.outbox.internal.schema;

import io.highwater.outbox.schema.OutboxTable;
import io.highwater.outbox.schema.SetupException;
import java.util.Locale;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The publication through which the relay reads an outbox. Its name is unique per database, not per schema, and it
/// remains, empty, when its table is dropped.
public final class Publication {
    private static final Logger LOG = LoggerFactory.getLogger(Publication.class);

    /// The publication that the relay reads by default.
    private static final String USUAL = "outbox";

    private static final String EXISTS = """
        SELECT EXISTS (SELECT FROM pg_publication_tables
            WHERE schemaname = :schema AND tablename = :table AND (:name = '' OR pubname = :name::name))\
        """;

    /// Classifies an existing publication. `pg_depend` lists both its tables and its schemas.
    private static final String STATE = """
        SELECT CASE WHEN pg_has_role(pubowner, 'USAGE') AND pubinsert AND pubviaroot
            AND NOT (pubupdate OR pubdelete OR puballtables)
            AND NOT EXISTS (SELECT FROM pg_depend WHERE refclassid = 'pg_publication'::regclass AND refobjid = p.oid)
            THEN 'LEFT_BEHIND' ELSE 'TAKEN' END
        FROM pg_publication p WHERE pubname = :name::name\
        """;

    private final JdbcTemplate statements;
    private final JdbcClient jdbc;
    private final Tables tables;
    private final String configured;

    private enum State {
        ABSENT,
        LEFT_BEHIND,
        TAKEN
    }

    /// @param configured the publication name; empty to choose one automatically
    public Publication(DataSource database, Tables tables, String configured) {
        this.statements = new JdbcTemplate(database);
        this.jdbc = JdbcClient.create(statements);
        this.tables = tables;
        this.configured = configured;
    }

    public boolean exists() {
        return hasTheOutbox(configured);
    }

    /// Publishes the outbox table. Must be called within [SetupTransactions].
    public void create() {
        var name = name();
        if (!hasTheOutbox(name)) {
            statements.execute(statement());
        }
        if (!hasTheOutbox(name)) {
            throw new SetupException(("The publication %s lacks publish_via_partition_root = true:"
                            + " set it, or name another in highwater.outbox.publication.")
                    .formatted(name));
        }
        if (!name.equals(USUAL)) {
            LOG.info(
                    "the relay's source for this outbox needs the table {}.{} and the publication {}",
                    schema(),
                    table(),
                    name);
        }
    }

    public void freeUsualName() {
        switch (stateOf(USUAL)) {
            case ABSENT -> {}
            case LEFT_BEHIND -> statements.execute("DROP PUBLICATION " + USUAL);
            case TAKEN ->
                throw new SetupException("The publication outbox is in use: take classpath:db/outbox out of"
                        + " spring.flyway.locations, and set highwater.schema.mode=migrate.");
        }
    }

    /// Returns the SQL statement that [#create] runs.
    public String statement() {
        var name = name();
        var state = stateOf(name);
        var statement = state == State.LEFT_BEHIND || (state == State.TAKEN && name.equals(configured))
                ? "ALTER PUBLICATION %s ADD TABLE %s.%s"
                : "CREATE PUBLICATION %s FOR TABLE %s.%s WITH (publish = 'insert', publish_via_partition_root = true)";
        return statement.formatted(Tables.quoted(name), Tables.quoted(schema()), Tables.quoted(table()));
    }

    private String name() {
        if (!configured.isEmpty()) {
            return configured;
        }
        var place = table().equals(OutboxTable.NAME) ? schema() : schema() + "_" + table();
        var own = USUAL + "_" + place.toLowerCase(Locale.ROOT).replaceAll("\\W", "_");
        // The name of a tenant's publication must not depend on which tenant is set up first.
        var isTenants = tables.tenant().hasTenants() && tables.schema().isEmpty() && !schema().equals("public");
        return isTenants || stateOf(own) == State.LEFT_BEHIND || stateOf(USUAL) == State.TAKEN ? own : USUAL;
    }

    /// @param name empty for any publication
    private boolean hasTheOutbox(String name) {
        return jdbc.sql(EXISTS)
                .param("schema", schema())
                .param("table", table())
                .param("name", name)
                .query(Boolean.class)
                .single();
    }

    private State stateOf(String name) {
        return jdbc.sql(STATE)
                .param("name", name)
                .query(String.class)
                .optional()
                .map(State::valueOf)
                .orElse(State.ABSENT);
    }

    private String schema() {
        return new Catalog(jdbc, tables).schemaOf(OutboxTable.NAME);
    }

    private String table() {
        return tables.nameOf(OutboxTable.NAME);
    }
}
