package io.highwater.relay.continuity;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Proof that no row before an offset is missing. It is stored as extra fields of the engine's offset, so it is
/// committed with the rows, and is visible to a standby or a relay on another cluster.
///
/// @param publication the [CatalogSnapshot#publication] under which the offset was reached
/// @param table the OID of the outbox table
/// @param timeline the database, its timeline and its server's start time, within which transaction ids are comparable
/// @param sentBelowXid the rows of all transactions with a smaller id are in Kafka, and others may be. Empty during a
///     snapshot that sends every row unconditionally
public record Checkpoint(String publication, long table, String timeline, OptionalLong sentBelowXid) {
    private static final String PUBLICATION = "hw_publication";
    private static final String SCHEMA = "hw_schema";
    private static final String TABLE = "hw_table";
    private static final String TIMELINE = "hw_timeline";
    private static final String SENT_BELOW_XID = "hw_sent_below_xid";

    /// Returns the checkpoint stored in an offset, or empty if it has none.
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

    /// Returns the fields to add to an offset.
    public Map<String, Object> fields() {
        // The schema version is a separate field, or an older relay would see a changed digest.
        var parts = publication.split("/", 2);
        var fields = new HashMap<String, Object>(Map.of(PUBLICATION, parts[0], TABLE, table, TIMELINE, timeline));
        if (parts.length > 1) {
            fields.put(SCHEMA, parts[1]);
        }
        sentBelowXid.ifPresent(xid -> fields.put(SENT_BELOW_XID, xid));
        return fields;
    }

    /// Whether the same rows are streamed. An offset written by an older relay lacks the schema version.
    boolean hasPublicationOf(Checkpoint now) {
        return now.publication.equals(publication) || now.publication.startsWith(publication + "/");
    }

    Checkpoint sentBelow(OptionalLong xid) {
        return new Checkpoint(publication, table, timeline, xid);
    }
}
