package io.highwater.relay.backfill;

import io.highwater.relay.continuity.CheckpointTracker;
import io.highwater.relay.continuity.SourceOffset;
import io.highwater.relay.continuity.StartMode;
import io.highwater.relay.continuity.WalHistory;
import io.highwater.relay.forwarding.ForwardingFailedException;
import io.highwater.relay.forwarding.OutboxEventRouter;
import io.highwater.relay.lease.SlotLease;
import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.Prerequisites;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceDatabase;
import io.highwater.relay.source.SourceNotReadyException;
import io.highwater.relay.source.Table;
import io.highwater.router.internal.OutboxRow;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/// Ensures that an engine run misses no row: chooses the [StartMode], and checks the catalog before each batch. The
/// check uses the lease's session, so no batch starts without the lease.
///
/// Thread-safety: opened on the source's loop, then owned by the engine's thread.
public final class GapDetector implements AutoCloseable {
    /// The number of records that a backfill reads ahead in its topics, about 5 MB.
    private static final int LOOK_AHEAD = 50_000;

    private final Source source;
    private final SlotLease lease;
    private final OutboxCatalog catalog;
    private final Table table;
    private final StartMode start;
    private final CheckpointTracker checkpoints;
    private final BackfillListener listener;

    /// Null unless a backfill is reading the table.
    private @Nullable BackfillDeduplicator sentRows;

    private boolean vouches;

    private GapDetector(
            Source source,
            SlotLease lease,
            OutboxCatalog catalog,
            Table table,
            StartMode start,
            CheckpointTracker checkpoints,
            BackfillListener listener) {
        this.source = source;
        this.lease = lease;
        this.catalog = catalog;
        this.table = table;
        this.start = start;
        this.checkpoints = checkpoints;
        this.listener = listener;
    }

    /// Chooses the start mode. Drops the slot if the table must be read: only a new slot starts where a snapshot
    /// ends.
    ///
    /// @param stored the offset that the engine will resume from
    /// @param canDrain see [StartMode#decide]
    public static GapDetector open(
            Source source,
            RelaySettings settings,
            SlotLease lease,
            BackfillListener listener,
            Optional<SourceOffset> stored,
            boolean canDrain)
            throws SQLException, SourceNotReadyException {
        var session = lease.session();
        var catalog = new OutboxCatalog(source, session);
        var table = Table.find(session, source.table())
                .orElseThrow(() -> new SourceNotReadyException(
                        BlockedComponent.OUTBOX, "table %s does not exist".formatted(source.table())));
        var snapshot = catalog.snapshot(table.oid());
        var confirmedLsn = catalog.confirmedLsn();
        var history = stored.isPresent() && confirmedLsn.isPresent()
                ? new SlotHistory(source, stored.get()).find(confirmedLsn.getAsLong(), snapshot.walEnd())
                : WalHistory.UNKNOWN;
        var start = StartMode.decide(stored, catalog.identity(table.oid(), snapshot), confirmedLsn, history, canDrain);
        var readsTable = start instanceof StartMode.Snapshot || start instanceof StartMode.Backfill;
        // Checked after the catalog snapshot, so that a broken publication never becomes the run's baseline.
        var missing = new Prerequisites(source, session).firstMissing(!readsTable);
        if (missing.isPresent()) {
            throw new SourceNotReadyException(BlockedComponent.OUTBOX, missing.get());
        }
        if (!readsTable) {
            SourceDatabase.heartbeat(session);
        } else if (confirmedLsn.isPresent()) {
            new SourceDatabase(source).dropSlot(session);
        }
        var gapDetector =
                new GapDetector(source, lease, catalog, table, start, new CheckpointTracker(start, snapshot), listener);
        if (start instanceof StartMode.Backfill(var _, var gap)) {
            listener.backfillStarted(gap);
            var followsBackfill = gap == StartMode.Gap.SNAPSHOT_INTERRUPTED;
            gapDetector.sentRows =
                    new BackfillDeduplicator(new KafkaSentRecordReader(source, settings), LOOK_AHEAD, followsBackfill);
        }
        return gapDetector;
    }

    public Table table() {
        return table;
    }

    /// Returns the snapshot's query. Rows are ordered by creation time, then by insertion order.
    public String snapshotQuery() {
        var xid = start.checkpoint().sentBelowXid().orElse(0);
        var rows = xid == 0 ? "SELECT o.* FROM %s o".formatted(table.sql()) : unprovedRows(xid);
        return rows + " ORDER BY o.created_at, age(o.xmin) DESC, o.cmin::text::bigint, o.ctid";
    }

    /// Selects the rows not proven to be sent, plus the later rows of their keys, which may have to be resent.
    private String unprovedRows(long sentBelowXid) {
        var topicAndKey = table.hasBinaryRows()
                ? "coalesce(o.topic, o.binary_topic), coalesce(o.message_key, o.binary_key)"
                : "o.topic, o.message_key";
        return """
            SELECT o.* FROM %1$s o LEFT JOIN (SELECT %3$s, min(created_at) FROM %1$s o
                    WHERE age(xmin) <= age('%2$s'::xid) GROUP BY 1, 2) unproved (topic, key, since)
                ON (%3$s) = (unproved.topic, unproved.key)
            WHERE age(o.xmin) <= age('%2$s'::xid) OR o.created_at >= unproved.since\
            """.formatted(table.sql(), sentBelowXid & 0xFFFF_FFFFL, topicAndKey);
    }

    /// Returns a router that skips backfilled rows that are already in their topics, or held for them.
    public OutboxEventRouter router(Predicate<OutboxRow> isHeld) {
        return new OutboxEventRouter(row -> sentRows != null && (isHeld.test(row) || sentRows.contains(row)));
    }

    /// Checks the catalog, and adds a checkpoint to each event's offset.
    ///
    /// @throws ForwardingFailedException if the events must not be sent
    @SuppressWarnings("unchecked") // The connector gives every event a HashMap.
    public void admit(List<SourceRecord> events) {
        listener.checksCatalog();
        try {
            if (!checkpoints.admits(catalog.snapshot(table.oid()))) {
                throw new ForwardingFailedException(
                        "publication %s or table %s was changed".formatted(source.publication(), source.table()));
            }
        } catch (SQLException failed) {
            throw unreachable(failed);
        }
        for (var event : events) {
            var fields = (Map<String, Object>) event.sourceOffset();
            fields.putAll(checkpoints.at(new SourceOffset(fields)).fields());
        }
    }

    /// Records that the admitted events are in Kafka.
    ///
    /// @param holdsRows whether rows wait for their topic; the outbox then keeps its copies
    /// @throws ForwardingFailedException to end the run when a drain is complete
    public void sent(boolean holdsRows) {
        checkpoints.completeUpTo().ifPresent(time -> {
            endBackfill();
            listener.completeUpTo(time);
        });
        vouch(checkpoints.completeUpTo().isPresent() && !holdsRows);
        if (checkpoints.isDrained()) {
            throw new ForwardingFailedException("table %s was replaced".formatted(source.table()));
        }
    }

    private void vouch(boolean isAllSent) {
        if (vouches == isAllSent) {
            return;
        }
        vouches = isAllSent;
        if (!isAllSent) {
            lease.stopVouchingFor(table.oid());
            return;
        }
        try {
            lease.vouchFor(table.oid());
        } catch (SQLException failed) {
            throw unreachable(failed);
        }
    }

    private static ForwardingFailedException unreachable(SQLException failed) {
        return new ForwardingFailedException(
                "database cannot be reached, or has ended the lease: " + SourceDatabase.firstLine(failed), failed);
    }

    @Override
    public void close() {
        vouch(false);
        endBackfill();
    }

    private void endBackfill() {
        if (sentRows != null) {
            sentRows.close();
            sentRows = null;
        }
    }
}
