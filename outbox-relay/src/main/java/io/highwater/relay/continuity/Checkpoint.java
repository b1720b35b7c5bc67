package io.highwater.relay.continuity;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// What is stored with an offset to prove that no row before it is missing. It is stored as further fields of the
/// engine's position, so it is committed with the rows, and a standby or a relay on another cluster finds it.
///
/// @param publication  see [CatalogSnapshot#publication]; the position was reached under it
/// @param table        the OID of the outbox table
/// @param timeline     the database, its timeline and the start of its server, within which transaction ids can be
///                     compared
/// @param sentBelowXid the rows of all transactions with a smaller id are in the log, and others may be. Empty during a
///                     snapshot that sends every row regardless
public record Checkpoint(String publication, long table, String timeline, OptionalLong sentBelowXid) {
    private static final String PUBLICATION = "hw_publication";
    private static final String SCHEMA = "hw_schema";
    private static final String TABLE = "hw_table";
    private static final String TIMELINE = "hw_timeline";
    private static final String SENT_BELOW_XID = "hw_sent_below_xid";

    /// Empty for a position without one.
    static Optional<Checkpoint> in(Map<String, ?> position) {
        if (position.get(PUBLICATION) instanceof String publication
                && position.get(TABLE) instanceof Number table
                && position.get(TIMELINE) instanceof String timeline) {
            var xid = position.get(SENT_BELOW_XID) instanceof Number known
                    ? OptionalLong.of(known.longValue())
                    : OptionalLong.empty();
            var schema = position.get(SCHEMA) instanceof String version ? "/" + version : "";
            return Optional.of(new Checkpoint(publication + schema, table.longValue(), timeline, xid));
        }
        return Optional.empty();
    }

    /// The fields that are added to a position.
    public Map<String, Object> fields() {
        // Stored apart, or an older relay would take the version of the schema for a changed digest.
        var parts = publication.split("/", 2);
        var fields = new HashMap<String, Object>(Map.of(PUBLICATION, parts[0], TABLE, table, TIMELINE, timeline));
        if (parts.length > 1) {
            fields.put(SCHEMA, parts[1]);
        }
        sentBelowXid.ifPresent(xid -> fields.put(SENT_BELOW_XID, xid));
        return fields;
    }

    /// Whether the same rows are streamed. A position of an older relay does not have the version of the schema.
    boolean hasPublicationOf(Checkpoint now) {
        return now.publication.equals(publication) || now.publication.startsWith(publication + "/");
    }

    Checkpoint sentBelow(OptionalLong xid) {
        return new Checkpoint(publication, table, timeline, xid);
    }
}
