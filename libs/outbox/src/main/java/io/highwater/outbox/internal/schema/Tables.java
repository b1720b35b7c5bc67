package io.highwater.outbox.internal.schema;

import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.schema.SetupException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.util.ConcurrentLruCache;

/// The names of the libraries' tables in this application. Statements and scripts use the default names, so that they
/// can also be run by hand, and [#in] rewrites them.
///
/// With tenants, a table whose keys they could share has a column `tenant`. A statement mentions it in comments, such
/// as `/*[AND tenant = :tenant]*/`, which [#sql] turns into SQL, or removes.
///
/// Thread-safety: any thread.
public final class Tables {
    private static final List<String> DEFAULT_NAMES = List.of(
            "outbox_event",
            "outbox_expired_day",
            "outbox_scheduled_message",
            "outbox_scheduled_action",
            "relay_heartbeat",
            "inbox_message",
            "inbox_position",
            "inbox_replay",
            "inbox_progress",
            "saga_instance",
            "saga_log",
            "saga_input",
            "saga_route",
            "saga_element",
            "saga_answer",
            "saga_queued",
            "saga_step",
            "idempotency_key");

    /// Matches a default table name, with an optional suffix for one of its indexes, partitions or functions.
    private static final Pattern MENTION =
            Pattern.compile("\\b(%s)(_\\w*)?\\b".formatted(String.join("|", DEFAULT_NAMES)));

    private static final Pattern TENANT_PART = Pattern.compile("/\\*\\[[^]]*]\\*/ ?");

    /// Leaves space for the longest suffix within PostgreSQL's identifier limit.
    static final int MAX_NAME_CHARS = 44;

    private static final Pattern TABLE = Pattern.compile("[a-z_][a-z0-9_]{0,%s}".formatted(MAX_NAME_CHARS - 1));

    /// Allows no character that is special inside the scripts' quoted strings.
    private static final Pattern SCHEMA = Pattern.compile("[\\w -]{0,63}");

    /// The default names, resolved through the connection's search path.
    public static final Tables DEFAULT = new Tables("", "", Map.of(), CurrentTenant.NONE);

    private final String schema;
    private final Map<String, String> names = new HashMap<>();
    private final boolean isDefault;
    private final CurrentTenant tenant;
    private final ConcurrentLruCache<String, String> statements = new ConcurrentLruCache<>(256, this::rewrite);

    /// @param chosen the custom names, keyed by default name; an empty value is ignored
    Tables(String schema, String prefix, Map<String, String> chosen, CurrentTenant tenant) {
        if (!SCHEMA.matcher(schema).matches()) {
            throw new SetupException(
                    "highwater.schema.name has at most 63 of A-Z, a-z, 0-9, _, - and space, but is '%s'."
                            .formatted(schema));
        }
        for (var table : DEFAULT_NAMES) {
            var choice = chosen.getOrDefault(table, "");
            var name = choice.isEmpty() ? prefix + table : choice;
            if (!TABLE.matcher(name).matches() || names.containsValue(name)) {
                throw new SetupException(("highwater.schema.* names a table '%s': give each its own name of at most"
                                + " 44 of a-z, 0-9 and _, with no digit first.")
                        .formatted(name));
            }
            names.put(table, name);
        }
        this.schema = schema;
        this.tenant = tenant;
        this.isDefault = schema.isEmpty() && DEFAULT_NAMES.stream().allMatch(table -> table.equals(names.get(table)));
    }

    /// Returns the schema name, or an empty string for the connection's search path.
    public String schema() {
        return schema;
    }

    /// Returns the actual name of a table, or of an index, partition or function that is named after it.
    public String nameOf(String defaultName) {
        return MENTION.matcher(defaultName).replaceAll(this::renamed);
    }

    /// Rewrites `sql` with this application's names. Only table names are qualified with the schema.
    public String in(String sql) {
        return isDefault
                ? sql
                : MENTION.matcher(sql)
                        .replaceAll(found -> found.group(2) == null ? qualified(renamed(found)) : renamed(found));
    }

    public CurrentTenant tenant() {
        return tenant;
    }

    /// Begins a statement on the current tenant's rows. If it mentions `:tenant`, all its parameters must be named.
    public JdbcClient.StatementSpec sql(JdbcClient jdbc, String sql) {
        var statement = jdbc.sql(statements.get(sql));
        return tenant.hasTenants() && sql.contains(":tenant") ? statement.param("tenant", tenant.get()) : statement;
    }

    private String rewrite(String sql) {
        return in(
                tenant.hasTenants()
                        ? sql.replace("/*[", "").replace("]*/", "")
                        : TENANT_PART.matcher(sql).replaceAll(""));
    }

    private String renamed(MatchResult mention) {
        return names.get(mention.group(1)) + Objects.toString(mention.group(2), "");
    }

    private String qualified(String name) {
        return schema.isEmpty() ? quoted(name) : quoted(schema) + "." + quoted(name);
    }

    /// Quotes a name as an SQL identifier.
    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
