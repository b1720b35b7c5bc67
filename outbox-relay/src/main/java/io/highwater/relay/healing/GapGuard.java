package io.highwater.relay.healing;

import io.highwater.relay.continuity.History;
import io.highwater.relay.continuity.Position;
import io.highwater.relay.continuity.Proof;
import io.highwater.relay.continuity.Start;
import io.highwater.relay.forwarding.ForwardingFailedException;
import io.highwater.relay.forwarding.RowMapper;
import io.highwater.relay.lease.Lease;
import io.highwater.relay.source.Link;
import io.highwater.relay.source.ObstacleException;
import io.highwater.relay.source.Prerequisites;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceDatabase;
import io.highwater.relay.source.Table;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/// Sees to it that one engine run leaves no row out: it chooses the [Start], and asks the catalog before each batch.
/// It asks in the session of the lease, so no batch begins without that.
///
/// Thread-safety: opened on the source's loop, then owned by the engine's thread.
public final class GapGuard implements AutoCloseable {
    /// Records of a heal's topics; about 5 MB.
    private static final int LOOK_AHEAD = 50_000;

    private final Source source;
    private final OutboxCatalog catalog;
    private final Table table;
    private final Start start;
    private final Proof proof;
    private final HealingListener listener;

    /// Only while a heal reads the table.
    private @Nullable SentRows sentRows;

    private GapGuard(
            Source source, OutboxCatalog catalog, Table table, Start start, Proof proof, HealingListener listener) {
        this.source = source;
        this.catalog = catalog;
        this.table = table;
        this.start = start;
        this.proof = proof;
        this.listener = listener;
    }

    /// Drops the slot if the table must be read: only a new slot begins exactly where that reading ends.
    ///
    /// @param stored   the position that the engine will find
    /// @param canDrain see [Start#decide]
    public static GapGuard open(
            Source source,
            RelaySettings settings,
            Lease lease,
            HealingListener listener,
            Optional<Position> stored,
            boolean canDrain)
            throws SQLException, ObstacleException {
        var session = lease.session();
        var catalog = new OutboxCatalog(source, session);
        var table = Table.find(session, source.table())
                .orElseThrow(
                        () -> new ObstacleException(Link.OUTBOX, "table %s does not exist".formatted(source.table())));
        var look = catalog.look(table.oid());
        var confirmedLsn = catalog.confirmedLsn();
        var history = stored.isPresent() && confirmedLsn.isPresent()
                ? new SlotHistory(source, stored.get()).find(confirmedLsn.getAsLong(), look.walEnd())
                : History.UNKNOWN;
        var start = Start.decide(stored, catalog.identity(table.oid(), look), confirmedLsn, history, canDrain);
        var readsTable = start instanceof Start.Snapshot || start instanceof Start.Heal;
        // After the look, so that the run never takes a broken publication for the right one.
        var missing = new Prerequisites(source, session).firstMissing(!readsTable);
        if (missing.isPresent()) {
            throw new ObstacleException(Link.OUTBOX, missing.get());
        }
        if (!readsTable) {
            SourceDatabase.heartbeat(session);
        } else if (confirmedLsn.isPresent()) {
            new SourceDatabase(source).dropSlot(session);
        }
        var guard = new GapGuard(source, catalog, table, start, new Proof(start, look), listener);
        if (start instanceof Start.Heal(var _, var gap)) {
            listener.heals(gap);
            var followsHeal = gap == Start.Gap.SNAPSHOT_INTERRUPTED;
            guard.sentRows = new SentRows(new ClusterRecords(source, settings), LOOK_AHEAD, followsHeal);
        }
        return guard;
    }

    public Table table() {
        return table;
    }

    /// The query for the rows that a snapshot reads, oldest first. Rows of one time come as they were written.
    public String snapshotQuery() {
        var xid = start.checkpoint().sentBelowXid().orElse(0);
        var rows = xid == 0 ? "SELECT o.* FROM %s o".formatted(table.sql()) : unprovedRows(xid);
        return rows + " ORDER BY o.created_at, age(o.xmin) DESC, o.cmin::text::bigint, o.ctid";
    }

    /// With the later rows of their keys, which may have to follow them once more.
    private String unprovedRows(long sentBelowXid) {
        return """
            SELECT o.* FROM %1$s o LEFT JOIN (SELECT topic, message_key, min(created_at) AS since FROM %1$s
                WHERE age(xmin) <= age('%2$s'::xid) GROUP BY topic, message_key) unproved USING (topic, message_key)
            WHERE age(o.xmin) <= age('%2$s'::xid) OR o.created_at >= unproved.since\
            """.formatted(table.sql(), sentBelowXid & 0xFFFF_FFFFL);
    }

    /// Leaves out the rows of a heal that are in their topics.
    public RowMapper mapper() {
        return new RowMapper(row -> sentRows != null && sentRows.contains(row));
    }

    /// Adds to the position of each event what it proves.
    ///
    /// @throws ForwardingFailedException if the events must not be sent
    @SuppressWarnings("unchecked") // The connector gives every event a HashMap.
    public void admit(List<SourceRecord> events) {
        listener.checksCatalog();
        try {
            if (!proof.admits(catalog.look(table.oid()))) {
                throw new ForwardingFailedException(
                        "publication %s or table %s was changed".formatted(source.publication(), source.table()));
            }
        } catch (SQLException failed) {
            throw new ForwardingFailedException(
                    "database cannot be reached, or has ended the lease: " + SourceDatabase.firstLine(failed), failed);
        }
        for (var event : events) {
            var fields = (Map<String, Object>) event.sourceOffset();
            fields.putAll(proof.at(new Position(fields)).fields());
        }
    }

    /// The admitted events are in the log.
    ///
    /// @throws ForwardingFailedException if the run has done its part
    public void sent() {
        proof.completeUpTo().ifPresent(time -> {
            endHeal();
            listener.completeUpTo(time);
        });
        if (proof.isDrained()) {
            throw new ForwardingFailedException("table %s was replaced".formatted(source.table()));
        }
    }

    @Override
    public void close() {
        endHeal();
    }

    private void endHeal() {
        if (sentRows != null) {
            sentRows.close();
            sentRows = null;
        }
    }
}
