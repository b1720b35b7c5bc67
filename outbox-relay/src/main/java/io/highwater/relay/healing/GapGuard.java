package io.highwater.relay.healing;

import io.highwater.relay.continuity.Position;
import io.highwater.relay.continuity.Proof;
import io.highwater.relay.continuity.Start;
import io.highwater.relay.forwarding.ForwardingFailedException;
import io.highwater.relay.forwarding.RowMapper;
import io.highwater.relay.source.Link;
import io.highwater.relay.source.ObstacleException;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceDatabase;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sees to it that one engine run leaves no row out: it chooses the [Start], and asks the catalog before each batch.
///
/// Thread-safety: opened on the source's loop, then owned by the engine's thread.
public final class GapGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GapGuard.class);

    private final Source source;
    private final OutboxCatalog catalog;
    private final long table;
    private final Start start;
    private final Proof proof;
    private final HealingListener listener;

    /// Only while a heal reads the table.
    private @Nullable SentRows sentRows;

    private GapGuard(
            Source source, OutboxCatalog catalog, long table, Start start, Proof proof, HealingListener listener) {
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
            HealingListener listener,
            Optional<Position> stored,
            boolean canDrain)
            throws SQLException, ObstacleException {
        var database = new SourceDatabase(source);
        var catalog = new OutboxCatalog(source, database.connect());
        try {
            var identity = catalog.identity()
                    .orElseThrow(() ->
                            new ObstacleException(Link.OUTBOX, "table %s does not exist".formatted(source.table())));
            var look = catalog.look(identity.table());
            var confirmedLsn = catalog.confirmedLsn();
            var start = Start.decide(stored, identity.under(look), confirmedLsn, canDrain);
            var readsTable = start instanceof Start.Snapshot || start instanceof Start.Heal;
            // After the look, so that the run never takes a broken publication for the right one.
            var missing = catalog.firstMissing(!readsTable);
            if (missing.isPresent()) {
                throw new ObstacleException(Link.OUTBOX, missing.get());
            }
            if (!readsTable) {
                catalog.heartbeat();
            } else if (confirmedLsn.isPresent()) {
                database.dropSlot();
            }
            var guard = new GapGuard(source, catalog, identity.table(), start, new Proof(start, look), listener);
            if (start instanceof Start.Heal(var checkpoint, var gap)) {
                listener.heals(gap);
                guard.sentRows = checkpoint.sentBelowXid().isPresent() ? new SentRows(source, settings) : null;
            }
            return guard;
        } catch (SQLException | ObstacleException | RuntimeException failed) {
            catalog.close();
            throw failed;
        }
    }

    /// The query for the rows that a snapshot reads, oldest first.
    public String snapshotQuery() {
        var xid = start.checkpoint().sentBelowXid().orElse(0);
        var unproved = xid == 0 ? "" : " WHERE age(xmin) <= age('%s'::xid)".formatted(xid & 0xFFFF_FFFFL);
        return "SELECT * FROM %s%s ORDER BY created_at, id".formatted(source.table(), unproved);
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
            if (!proof.admits(catalog.look(table))) {
                throw new ForwardingFailedException(
                        "publication %s or table %s was changed".formatted(source.publication(), source.table()));
            }
        } catch (SQLException failed) {
            throw new ForwardingFailedException(
                    "database cannot be reached: " + SourceDatabase.firstLine(failed), failed);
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
            sentRows = null;
            listener.completeUpTo(time);
        });
        if (proof.isDrained()) {
            throw new ForwardingFailedException("table %s was replaced".formatted(source.table()));
        }
    }

    @Override
    public void close() {
        try {
            catalog.close();
        } catch (SQLException failed) {
            LOG.atDebug()
                    .addKeyValue("source", source.name())
                    .setCause(failed)
                    .log("the connection did not close cleanly");
        }
    }
}
