package io.highwater.outbox.schema;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The names of the libraries' tables in this application. Statements and scripts are written with the default names,
/// so they also run by hand, and pass through [#in].
///
/// Thread-safety: immutable.
public final class Tables {
    private static final List<String> DEFAULT_NAMES = List.of(
            "outbox_event",
            "outbox_expired_day",
            "outbox_scheduled_message",
            "relay_heartbeat",
            "inbox_message",
            "inbox_position",
            "saga_instance",
            "saga_log",
            "saga_input",
            "saga_route",
            "saga_element",
            "saga_step",
            "highwater_schema_history");

    /// A table, or with a suffix one of its indexes, partitions or functions.
    private static final Pattern MENTION =
            Pattern.compile("\\b(%s)(_\\w*)?\\b".formatted(String.join("|", DEFAULT_NAMES)));

    /// With the longest suffix, this is PostgreSQL's limit.
    static final int MAX_NAME_CHARS = 44;

    private static final Pattern TABLE = Pattern.compile("[a-z_][a-z0-9_]{0,%s}".formatted(MAX_NAME_CHARS - 1));

    /// Nothing that has a meaning inside of the scripts' quotes.
    private static final Pattern SCHEMA = Pattern.compile("[\\w -]{0,63}");

    /// The default names, in the connection's search path.
    public static final Tables DEFAULT = new Tables("", "", Map.of());

    private final String schema;
    private final Map<String, String> names = new HashMap<>();
    private final boolean isDefault;

    /// @param chosen by default name; an empty one is no choice
    Tables(String schema, String prefix, Map<String, String> chosen) {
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
        this.isDefault = schema.isEmpty() && DEFAULT_NAMES.stream().allMatch(table -> table.equals(names.get(table)));
    }

    /// Empty for the connection's search path.
    public String schema() {
        return schema;
    }

    /// The name in the catalog of a table, or of what is named after it.
    public String nameOf(String defaultName) {
        return MENTION.matcher(defaultName).replaceAll(this::renamed);
    }

    /// `sql` with this application's names. Tables get their schema; what is named after them does not.
    public String in(String sql) {
        return isDefault
                ? sql
                : MENTION.matcher(sql)
                        .replaceAll(found -> found.group(2) == null ? qualified(renamed(found)) : renamed(found));
    }

    private String renamed(MatchResult mention) {
        return names.get(mention.group(1)) + Objects.toString(mention.group(2), "");
    }

    private String qualified(String name) {
        return schema.isEmpty() ? quoted(name) : quoted(schema) + "." + quoted(name);
    }

    /// Any name as an identifier of SQL.
    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
