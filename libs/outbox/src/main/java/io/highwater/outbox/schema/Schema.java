package io.highwater.outbox.schema;

import java.util.List;

/// The tables of a library. Declared as a bean, they are created or checked at the start.
///
/// @param name     identifies it in `highwater_schema_history`; at most 64 characters
/// @param table    a table of the first script
/// @param scripts  SQL files on the class path, oldest first. A released one is never changed; a change is a new one
/// @param required how many of the scripts the library cannot start without
/// @param marks    tell the tables from others of the same name, and which scripts were applied, also by hand
public record Schema(String name, String table, List<String> scripts, int required, List<Mark> marks) {
    public Schema {
        scripts = List.copyOf(scripts);
        marks = List.copyOf(marks);
    }

    /// Without marks: the first script counts as applied where `table` exists, and the history tells of the others.
    public Schema(String name, String table, List<String> scripts) {
        this(name, table, scripts, scripts.size(), List.of());
    }

    /// What a script leaves in the catalog. Each script has at least one.
    ///
    /// @param version the script's number, from 1
    /// @param parts   names of columns and indexes of the table, or `a unique key (a, b)` with its columns in
    ///                alphabetical order. `x or y` asks for one of two
    public record Mark(int version, String table, List<String> parts) {
        public Mark(int version, String table, String... parts) {
            this(version, table, List.of(parts));
        }
    }
}
