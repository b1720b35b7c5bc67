package io.highwater.outbox.schema;

import java.util.List;

/// The tables of a library. Declared as a bean, they are created or checked at the start.
///
/// @param name    identifies it in `highwater_schema_history`; at most 64 characters
/// @param table   a table of the first script. Where it exists, that script counts as applied: by hand, say
/// @param scripts SQL files on the class path, oldest first. A released one is never changed; a change is a new one
public record Schema(String name, String table, List<String> scripts) {
    public Schema {
        scripts = List.copyOf(scripts);
    }
}
