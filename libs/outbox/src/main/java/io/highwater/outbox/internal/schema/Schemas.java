package io.highwater.outbox.internal.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.schema.OutboxTable;
import io.highwater.outbox.schema.SetupException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Migrates the libraries' tables. Each library is migrated in one transaction, and an advisory lock serializes
/// instances that start together. An up-to-date database is only read, so its user needs no privilege to create tables.
///
/// A bean that uses these tables during startup must depend on this bean.
public final class Schemas {
    private static final Logger LOG = LoggerFactory.getLogger(Schemas.class);

    /// The SQLSTATEs of a lock timeout and of a deadlock, such as with an instance that creates a partition.
    private static final Set<String> LOCKED = Set.of("55P03", "40P01");

    private static final RetryPolicy WHILE_LOCKED =
            RetryPolicy.builder().predicate(Schemas::isLocked).maxRetries(2).build();

    private final JdbcTemplate statements;
    private final JdbcClient jdbc;
    private final SetupTransactions transactions;
    private final Tables tables;
    private final Catalog catalog;
    private final Publication publication;

    public Schemas(DataSource database) {
        this(database, Tables.DEFAULT, "");
    }

    /// @param publication the publication name for a new outbox; empty to choose one automatically
    public Schemas(DataSource database, Tables tables, String publication) {
        this.statements = new JdbcTemplate(database);
        this.jdbc = JdbcClient.create(statements);
        this.transactions = new SetupTransactions(database);
        this.tables = tables;
        this.catalog = new Catalog(jdbc, tables);
        this.publication = new Publication(database, tables, publication);
    }

    /// Returns the number of the schema's scripts that were applied.
    ///
    /// @throws SetupException if the database is not PostgreSQL, or an unrelated table has a name of the schema
    public int versionOf(Schema schema) {
        requirePostgres();
        return catalog.versionOf(schema);
    }

    /// Checks where the tables were found, before they are used or changed.
    ///
    /// @throws SetupException if they are further down the search path, and so may be another service's
    public void requireFirstOnPath(Schema schema) {
        if (!tables.schema().isEmpty() || versionOf(schema) == 0) {
            return;
        }
        var found = catalog.schemaOf(schema.table());
        var first = statements.queryForObject("SELECT current_schema()", String.class);
        if (!found.equals(first)) {
            throw new SetupException(
                    ("The table %s is in the schema %s, which is not the first of the search path, so it may be"
                                    + " another service's: set highwater.schema.name to %2$s if it is this one's, or else to %3$s.")
                            .formatted(tables.nameOf(schema.table()), found, first));
        }
    }

    /// Applies the missing scripts. A database with a newer schema, as during a rolling upgrade, is left unchanged.
    ///
    /// @throws SetupException as [#versionOf] does, or if a script fails or finds its table locked
    public void migrate(Schema schema) {
        var version = versionOf(schema);
        if (version >= schema.scripts().size()) {
            return;
        }
        if (version == 0) {
            transactions.run(() -> applyMissing(schema));
        } else {
            upgrade(schema);
        }
    }

    /// Checks that all of the schema's scripts were applied.
    ///
    /// @throws SetupException as [#versionOf] does, or if a script is missing
    public void validate(Schema schema) {
        var version = versionOf(schema);
        var missing = missingScripts(schema);
        if (version == 0) {
            throw new SetupException("The table %s does not exist: apply %s, or set highwater.schema.mode=migrate."
                    .formatted(tables.in(schema.table()), missing));
        }
        if (!missing.isEmpty()) {
            throw new SetupException(
                    "The tables of the %s are not up to date: apply %s.".formatted(schema.name(), missing));
        }
    }

    private void requirePostgres() {
        var product = statements.execute((ConnectionCallback<String>)
                connection -> connection.getMetaData().getDatabaseProductName());
        if (!"PostgreSQL".equals(product)) {
            throw new SetupException(
                    "Highwater needs PostgreSQL, but the database is %s: use PostgreSQL, or set highwater.schema.mode=none where no message is sent."
                            .formatted(product));
        }
    }

    /// Migrates with a lock timeout: a script waiting for a long reader, like a backup, blocks other instances.
    private void upgrade(Schema schema) {
        try {
            new RetryTemplate(WHILE_LOCKED)
                    .invoke(() -> transactions.run(() -> {
                        statements.execute("SET LOCAL lock_timeout = '2s'");
                        applyMissing(schema);
                    }));
        } catch (SetupException | DataAccessException e) {
            if (!isLocked(e)) {
                throw e;
            }
            throw new SetupException(
                    "A long transaction locks the tables of the %s, which need %s: start again when it has ended."
                            .formatted(schema.name(), missingScripts(schema)),
                    NestedExceptionUtils.getMostSpecificCause(e));
        }
    }

    private static boolean isLocked(Throwable thrown) {
        return NestedExceptionUtils.getMostSpecificCause(thrown) instanceof SQLException sql
                && LOCKED.contains(String.valueOf(sql.getSQLState()));
    }

    private String missingScripts(Schema schema) {
        return schema.scripts().stream().skip(catalog.versionOf(schema)).collect(Collectors.joining(" and "));
    }

    private void applyMissing(Schema schema) {
        for (int version = catalog.versionOf(schema) + 1;
                version <= schema.scripts().size();
                version++) {
            apply(schema, version);
        }
    }

    private void apply(Schema schema, int version) {
        var script = schema.scripts().get(version - 1);
        try {
            if (!tables.schema().isEmpty()) {
                enter(tables.schema());
            }
            statements.execute(tables.in(repeatable(new ClassPathResource(script).getContentAsString(UTF_8))));
            if (schema.equals(OutboxTable.SCHEMA) && version == 1) {
                publication.create();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (DataAccessException e) {
            if (Failure.of(e) == Failure.INFRASTRUCTURE) {
                throw e;
            }
            throw new SetupException(
                    "The database refused %s (%s): fix the cause, or apply the script as the database's owner and set highwater.schema.mode=validate."
                            .formatted(script, Failure.reasonOf(e)),
                    e);
        }
        LOG.atInfo().addKeyValue("script", script).log("migrated the tables of the {} with {}", schema.name(), script);
    }

    /// Creates the schema if needed and makes it the search path, where partitions and functions are created.
    private void enter(String name) {
        // IF NOT EXISTS would need the CREATE privilege even if the schema exists.
        if (jdbc.sql("SELECT 1 FROM pg_namespace WHERE nspname = ?")
                .param(name)
                .query()
                .optionalValue()
                .isEmpty()) {
            statements.execute("CREATE SCHEMA " + Tables.quoted(name));
        }
        statements.execute("SET LOCAL search_path = " + Tables.quoted(name));
    }

    /// Patches a released script, because functions and publications outlive their tables. See [Publication].
    private static String repeatable(String script) {
        return script.replace("CREATE FUNCTION saga_log_", "CREATE OR REPLACE FUNCTION saga_log_")
                .replaceAll("CREATE PUBLICATION outbox FOR TABLE outbox_event .*", "");
    }
}
