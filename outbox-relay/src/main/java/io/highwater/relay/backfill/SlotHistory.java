package io.highwater.relay.backfill;

import io.highwater.relay.continuity.SourceOffset;
import io.highwater.relay.continuity.WalHistory;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceDatabase;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.replication.LogSequenceNumber;

/// Searches the WAL that a slot retains for the transaction of a stored offset. No other history has the same
/// transaction id and commit microsecond. The slot must be inactive, and is not advanced.
record SlotHistory(Source source, SourceOffset position) {
    private static final Instant POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    /// SQL states: the publication did not exist at that LSN, statement timeout, `temp_file_limit` exceeded.
    private static final Set<String> UNREADABLE = Set.of("42704", "57014", "53400");

    /// Decoding starts at the oldest transaction that was open, which can be gigabytes back.
    private static final int TIMEOUT_MS = 60_000;

    /// Two peeks at the same WAL can differ in their number of Relation messages.
    private static final int SPARE_MESSAGES = 16;

    /// In pgoutput, Begin is `B`, an LSN (8 bytes), the commit time (8) and the transaction id (4). A
    /// non-transactional logical message starts with `M` and a zero byte, and is identified only by its LSN.
    private static final String PEEK = """
        SELECT count(*), bool_or(substr(data, 1, 1) = 'B' AND substr(data, 10, 12) = ?
            OR substr(data, 1, 2) = decode('4d00', 'hex') AND lsn = ?::pg_lsn)
        FROM pg_logical_slot_peek_binary_changes(?::name, ?::pg_lsn, ?, VARIADIC
            ARRAY['proto_version', '1', 'publication_names', quote_ident(?)]
                || CASE WHEN current_setting('server_version_num')::int >= 140000 THEN ARRAY['messages', 'true'] END)\
        """;

    private record Peek(int messages, boolean hasPosition) {}

    /// @param confirmedLsn the slot's confirmed LSN
    /// @param walEnd the LSN at which the WAL ends
    WalHistory find(long confirmedLsn, long walEnd) throws SQLException {
        if (position.isInSnapshot() || position.reach() < confirmedLsn) {
            return WalHistory.UNKNOWN;
        }
        if (position.reach() == confirmedLsn) {
            return WalHistory.SHARED;
        }
        return position.reach() > walEnd ? WalHistory.FORKED : search();
    }

    private WalHistory search() throws SQLException {
        try (var connection = new SourceDatabase(source).connect()) {
            connection.setNetworkTimeout(Runnable::run, TIMEOUT_MS + 5_000);
            SourceDatabase.text(
                    connection, "SELECT set_config('statement_timeout', '%s', false)".formatted(TIMEOUT_MS));
            var committed = peek(connection, reach(), null);
            // An offset within a transaction belongs to the next transaction that commits.
            return committed.hasPosition()
                            || peek(connection, null, committed.messages() + SPARE_MESSAGES)
                                    .hasPosition()
                    ? WalHistory.SHARED
                    : WalHistory.FORKED;
        } catch (SQLException failed) {
            if (UNREADABLE.contains(String.valueOf(failed.getSQLState()))) {
                return WalHistory.UNKNOWN;
            }
            throw failed;
        }
    }

    private Peek peek(Connection connection, @Nullable String upToLsn, @Nullable Integer upToMessages)
            throws SQLException {
        var begin = ByteBuffer.allocate(12)
                .putLong(ChronoUnit.MICROS.between(POSTGRES_EPOCH, position.commitTime()))
                .putInt((int) position.xid());
        try (var statement = connection.prepareStatement(PEEK)) {
            statement.setBytes(1, begin.array());
            statement.setString(2, reach());
            statement.setString(3, source.slot());
            statement.setString(4, upToLsn);
            statement.setObject(5, upToMessages, Types.INTEGER);
            statement.setString(6, source.publication());
            try (var row = statement.executeQuery()) {
                row.next();
                return new Peek(row.getInt(1), row.getBoolean(2));
            }
        }
    }

    private String reach() {
        return LogSequenceNumber.valueOf(position.reach()).asString();
    }
}
