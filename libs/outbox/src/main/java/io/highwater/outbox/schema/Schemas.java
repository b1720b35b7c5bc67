package io.highwater.outbox.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.outage.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;

/// Brings the tables of the libraries up to date. Each library is migrated in one transaction, and instances that start
/// together take turns. A database that is up to date is only read, so its user needs no privilege to create tables.
///
/// A bean that uses these tables while the application starts takes this one as an argument.
public final class Schemas {
    private static final Logger LOG = LoggerFactory.getLogger(Schemas.class);

    private static final String HISTORY = "highwater_schema_history";

    /// A lock id of our own ("hwschema" in ASCII).
    private static final long LOCK = 0x6877736368656d61L;

    private final JdbcTemplate statements;
    private final JdbcClient jdbc;
    private final TransactionOperations transactions;

    public Schemas(DataSource database) {
        this.statements = new JdbcTemplate(database);
        this.jdbc = JdbcClient.create(statements);
        this.transactions = new TransactionTemplate(new JdbcTransactionManager(database));
    }

    /// Applies the scripts that the database lacks. A database that is ahead, during a rolling upgrade, is left alone.
    ///
    /// @throws SetupException when the database is no PostgreSQL, or refuses a script
    public void migrate(Schema schema) {
        requirePostgres();
        if (versionOf(schema) >= schema.scripts().size()) {
            return;
        }
        transactions.executeWithoutResult(transaction -> {
            // Whatever the pool's default: the statement after the lock must see what its last holder did.
            statements.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
            statements.execute("SELECT pg_advisory_xact_lock(%s)".formatted(LOCK));
            for (int version = versionOf(schema) + 1;
                    version <= schema.scripts().size();
                    version++) {
                apply(schema, version);
            }
        });
    }

    /// @throws SetupException when the database is no PostgreSQL, or lacks the schema's table
    public void validate(Schema schema) {
        requirePostgres();
        if (!exists(schema.table())) {
            throw new SetupException("The table %s does not exist: apply %s, or set highwater.schema.mode=migrate."
                    .formatted(schema.table(), String.join(" and ", schema.scripts())));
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

    private int versionOf(Schema schema) {
        if (!exists(schema.table())) {
            return 0;
        }
        return exists(HISTORY)
                ? jdbc.sql("SELECT coalesce(max(version), 1) FROM highwater_schema_history WHERE name = :name")
                        .param("name", schema.name())
                        .query(Integer.class)
                        .single()
                : 1;
    }

    /// Not by `to_regclass`, which answers from a cache that an advisory lock does not refresh.
    private boolean exists(String table) {
        return jdbc.sql("""
            SELECT EXISTS (
                SELECT FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
                WHERE relname = :table AND nspname = ANY (current_schemas(false)))\
            """).param("table", table).query(Boolean.class).single();
    }

    private void apply(Schema schema, int version) {
        var script = schema.scripts().get(version - 1);
        try {
            statements.execute(new ClassPathResource(script).getContentAsString(UTF_8));
            record(schema, version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (DataAccessException e) {
            if (Failure.of(e) == Failure.INFRASTRUCTURE) {
                throw e;
            }
            throw new SetupException(
                    "The database refused %s (%s): mend that, or apply the script as the database's owner and set highwater.schema.mode=validate."
                            .formatted(script, firstLineOf(e)),
                    e);
        }
        LOG.atInfo().addKeyValue("script", script).log("migrated the tables of the {} with {}", schema.name(), script);
    }

    private void record(Schema schema, int version) {
        statements.execute("""
            CREATE TABLE IF NOT EXISTS highwater_schema_history (
                name       varchar(64) PRIMARY KEY,
                version    integer     NOT NULL,
                applied_at timestamptz NOT NULL DEFAULT now())\
            """);
        jdbc.sql("""
            INSERT INTO highwater_schema_history (name, version) VALUES (:name, :version)
            ON CONFLICT (name) DO UPDATE SET version = excluded.version, applied_at = now()\
            """).param("name", schema.name()).param("version", version).update();
    }

    private static String firstLineOf(DataAccessException thrown) {
        return String.valueOf(thrown.getMostSpecificCause().getMessage())
                .lines()
                .findFirst()
                .orElse("");
    }
}
