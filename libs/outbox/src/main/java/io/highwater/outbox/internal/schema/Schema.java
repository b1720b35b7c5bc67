package io.highwater.outbox.internal.schema;

import java.util.List;
import java.util.stream.Stream;

/// The tables of one library. If it is declared as a bean, they are created or validated at startup.
///
/// @param name the name in log lines and errors
/// @param table a table that the first script creates
/// @param scripts SQL files on the class path, oldest first. A released script is never changed; add a new one instead
/// @param marks identify the tables among others of the same name, and show which scripts were applied, even by hand
public record Schema(String name, String table, List<String> scripts, List<Mark> marks) {
    public Schema {
        scripts = List.copyOf(scripts);
        marks = List.copyOf(marks);
    }

    /// Returns this schema with the script that gives its tables the column `tenant`, if the application has tenants.
    /// That script stays the last, so it must be harmless to repeat.
    ///
    /// @param mark what the script adds to the schema's main table
    public Schema forTenants(Tables tables, String script, String mark) {
        if (!tables.tenant().hasTenants()) {
            return this;
        }
        return new Schema(
                name,
                table,
                Stream.concat(scripts.stream(), Stream.of(script)).toList(),
                Stream.concat(marks.stream(), Stream.of(new Mark(scripts.size() + 1, table, mark)))
                        .toList());
    }

    /// The catalog entries that show that a script was applied. Each script has at least one mark.
    ///
    /// @param version the script's number, from 1
    /// @param parts names of the table's columns and indexes, or `a unique key (a, b)` with its columns in
    ///     alphabetical order. `x or y` requires either of the two
    public record Mark(int version, String table, List<String> parts) {
        public Mark(int version, String table, String... parts) {
            this(version, table, List.of(parts));
        }
    }
}
