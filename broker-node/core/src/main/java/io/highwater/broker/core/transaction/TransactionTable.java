package io.highwater.broker.core.transaction;

import io.highwater.broker.core.WallClock;
import io.highwater.broker.core.limit.Budget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The transactional ids of one coordinator, in bounded memory. Every change produces a record for the log. An id is
/// removed only when it expires; a full table rejects new ids.
final class TransactionTable {
    /// Heap overhead of an unpacked transactional id in bytes, excluding its characters.
    private static final int BYTES_PER_ID = 200;

    /// Heap size of one partition of an open transaction, in bytes.
    private static final int BYTES_PER_PARTITION = 128;

    /// The number of recently used ids that stay unpacked between their transactions.
    private static final int RECENT_IDS = 16;

    private final Budget ids;
    private final Budget partitions;
    private final WallClock clock;
    private final Map<String, TransactionMetadata> open = new LinkedHashMap<>();

    /// The recently used ids without an open transaction, in the order of their last change.
    private final SequencedMap<String, TransactionMetadata> recent = new LinkedHashMap<>();

    private final IdleTransactions idle;
    private List<TransactionRecord> unwritten = new ArrayList<>();

    /// @param ids the memory budget for all transactional ids
    /// @param partitions the budget for the additional memory of open transactions
    TransactionTable(Budget ids, Budget partitions, WallClock clock) {
        this.ids = ids;
        this.partitions = partitions;
        this.clock = clock;
        this.idle = new IdleTransactions(ids);
    }

    @Nullable
    TransactionMetadata find(String id) {
        var unpacked = open.getOrDefault(id, recent.get(id));
        return unpacked == null ? idle.find(id) : unpacked;
    }

    /// Returns the ids with an open transaction, whose markers are still to be written.
    Stream<TransactionMetadata> open() {
        return open.values().stream();
    }

    /// Maps a snapshot of all ids with `view`. Any thread may consume the stream, which allocates memory lazily.
    <T> Stream<T> all(Function<TransactionMetadata, T> view) {
        var unpacked = Stream.concat(open(), recent.values().stream()).map(view).toList();
        return Stream.concat(unpacked.stream(), idle.all().map(view));
    }

    void replay(TransactionRecord record, long nowMs) {
        remove(record.transactionalId());
        var value = record.value();
        if (value != null) {
            put(new TransactionMetadata(
                    record.transactionalId(), record.owner(), value, nowMs, clock.timestampMs(nowMs)));
        }
    }

    /// Applies a transition to an existing or new transactional id, and queues its record.
    void change(TransactionMetadata transaction, long nowMs, Runnable transition) {
        remove(transaction.id());
        transition.run();
        transaction.touch(clock.timestampMs(nowMs));
        put(transaction);
        unwritten.add(transaction.record());
    }

    /// Removes the ids without an open transaction that have not changed after `ms`.
    void forgetIdleSince(long ms) {
        var expired = all(known -> Optional.of(known.id()).filter(_ -> known.isIdleSince(ms)))
                .flatMap(Optional::stream)
                .toList();
        for (var id : expired) {
            remove(id);
            unwritten.add(new TransactionRecord(id, null));
        }
    }

    /// Whether the user's memory share admits another transactional id.
    boolean admits(String user, String id) {
        return ids.admits(user, bytes(id));
    }

    /// Whether a transaction may add partitions. Its own partitions do not count, and a user's only transaction
    /// always may, so that a transaction of any size can complete.
    boolean mayGrow(TransactionMetadata transaction) {
        long own = openBytes(transaction);
        var owner = transaction.owner();
        if (partitions.heldBy(owner) == own || partitions.hasRoom(owner, -own)) {
            return true;
        }
        partitions.refused(owner);
        return false;
    }

    List<TransactionRecord> takeRecords() {
        var taken = unwritten;
        unwritten = new ArrayList<>();
        return taken;
    }

    void close() {
        ids.close();
        partitions.close();
    }

    private void put(TransactionMetadata transaction) {
        (transaction.state().isOpen() ? open : recent).put(transaction.id(), transaction);
        charge(transaction, 1);
        if (recent.size() > RECENT_IDS) {
            var eldest = recent.pollFirstEntry().getValue();
            charge(eldest, -1);
            idle.add(eldest);
        }
    }

    private void remove(String id) {
        var removed = (open.containsKey(id) ? open : recent).remove(id);
        if (removed == null) {
            idle.remove(id);
        } else {
            charge(removed, -1);
        }
    }

    private void charge(TransactionMetadata transaction, int sign) {
        ids.add(transaction.owner(), sign * bytes(transaction.id()));
        partitions.add(transaction.owner(), sign * openBytes(transaction));
    }

    private static long bytes(String id) {
        return BYTES_PER_ID + 2L * id.length();
    }

    private static long openBytes(TransactionMetadata transaction) {
        return transaction.state().isOpen()
                ? transaction.id().length()
                        + (long) BYTES_PER_PARTITION * transaction.partitions().size()
                : 0;
    }
}
