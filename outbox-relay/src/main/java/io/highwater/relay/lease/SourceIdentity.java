package io.highwater.relay.lease;

/// Identifies what is read under the name of a source.
///
/// @param server  PostgreSQL's system identifier, which every physical copy keeps
/// @param started when that server was started; it tells two copies apart
public record SourceIdentity(String server, String started, String slot, String database) {
    /// @param text as [#text] gives it
    public static SourceIdentity parse(String text) {
        var parts = text.split(" ", 4);
        return new SourceIdentity(parts[0], parts[1], parts[2], parts[3]);
    }

    /// The stored form.
    public String text() {
        return String.join(" ", server, started, slot, database);
    }

    boolean hasDataOf(SourceIdentity other) {
        return server.equals(other.server) && slot.equals(other.slot) && database.equals(other.database);
    }
}
