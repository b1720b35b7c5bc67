package io.highwater.relay.lease;

/// Identifies the server, database and slot that are read under a source name.
///
/// @param server PostgreSQL's system identifier, which every physical copy retains
/// @param started the server's start time, which distinguishes two copies
public record SourceIdentity(String server, String started, String slot, String database) {
    /// @param text the format of [#text]
    public static SourceIdentity parse(String text) {
        var parts = text.split(" ", 4);
        return new SourceIdentity(parts[0], parts[1], parts[2], parts[3]);
    }

    /// Returns the serialized form.
    public String text() {
        return String.join(" ", server, started, slot, database);
    }

    boolean hasDataOf(SourceIdentity other) {
        return server.equals(other.server) && slot.equals(other.slot) && database.equals(other.database);
    }
}
