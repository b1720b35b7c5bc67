package io.highwater.broker.log.producer;

import static io.highwater.broker.log.producer.ProducerState.NO_OFFSET;
import static io.highwater.broker.log.producer.ProducerState.NO_SEQUENCE;

import io.netty.buffer.ByteBuf;
import io.netty.util.collection.LongObjectHashMap;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The state of all idempotent producers of one log. Does no I/O; [ProducerSnapshot] handles the file.
///
/// An unknown producer is accepted with any sequence number, because retention may have deleted its earlier batches. At
/// most [#LIMIT] producers are kept. Beyond that, the least recently active ones are evicted, as if they had expired.
/// Thread-safety: none; owned by the log's shard. Source: KIP-98, KIP-360.
public final class ProducerStateManager {
    public static final long NO_PRODUCER_ID = -1;

    /// The maximum number of producers, not counting those with an open transaction. At about 280 bytes each, logs
    /// that are opened concurrently leave most of a small heap free.
    public static final int LIMIT = (int) Math.min(100_000, Runtime.getRuntime().maxMemory() / (4 * 1024));

    /// The number of producers to evict at once at the limit, so that the search for them is rare.
    private static final int ROOM = LIMIT / 16;

    private final LongObjectHashMap<ProducerState> producers = new LongObjectHashMap<>();
    private final OpenTransactions transactions = new OpenTransactions();
    private boolean hasSeenTransactions;

    /// Checks the sequence of a batch from a client.
    public SequenceCheck check(long producerId, short epoch, int baseSequence, int lastSequence) {
        var state = producers.get(producerId);
        return state == null ? SequenceCheck.NEXT : state.check(epoch, baseSequence, lastSequence);
    }

    /// Returns the original of a batch that was classified as [SequenceCheck#DUPLICATE].
    public Optional<BatchMetadata> duplicateOf(long producerId, short epoch, int baseSequence, int lastSequence) {
        var state = producers.get(producerId);
        if (state == null) {
            return Optional.empty();
        }
        var slot = state.duplicateSlot(epoch, baseSequence, lastSequence);
        return slot < 0 ? Optional.empty() : Optional.of(state.batchIn(slot));
    }

    /// Records an appended data batch.
    ///
    /// @param activeMs the producer's activity time: the time of the append, or the batch's timestamp during
    ///     recovery
    public void dataAppended(
            long producerId,
            short epoch,
            int lastSequence,
            long lastOffset,
            int offsetDelta,
            long timestampMs,
            boolean transactional,
            long activeMs) {
        if (producerId == NO_PRODUCER_ID || lastSequence == NO_SEQUENCE) {
            return;
        }
        var state = state(producerId);
        state.appended(epoch, lastSequence, lastOffset, offsetDelta, timestampMs);
        state.active(activeMs);
        hasSeenTransactions |= transactional;
        if (transactional && !state.hasOpenTransaction()) {
            state.transactionStartedAt(lastOffset - offsetDelta);
            transactions.begin(producerId, lastOffset - offsetDelta);
        }
    }

    /// Records an appended transaction marker. A marker counts as activity: a producer must not expire between a
    /// transaction's data and its end.
    ///
    /// @param offset the offset of the marker
    /// @param activeMs see [#dataAppended]
    /// @return the completed transaction, or empty if the producer had no open transaction in this log
    public Optional<CompletedTransaction> markerAppended(
            long producerId, short epoch, TransactionMarker marker, long offset, long activeMs) {
        if (producerId == NO_PRODUCER_ID) {
            return Optional.empty();
        }
        hasSeenTransactions = true;
        var state = state(producerId);
        var firstOffset = state.currentTxnFirstOffset();
        state.startEpoch(epoch);
        state.transactionEnded(marker.coordinatorEpoch());
        state.active(activeMs);
        if (firstOffset == NO_OFFSET) {
            return Optional.empty();
        }
        var lastStableOffset = transactions.end(firstOffset, offset);
        return Optional.of(
                new CompletedTransaction(producerId, firstOffset, offset, lastStableOffset, marker.commits()));
    }

    /// Sets the timestamp of the marker that was just recorded.
    void markerAt(long producerId, long timestampMs) {
        if (producerId != NO_PRODUCER_ID) {
            state(producerId).markerAt(timestampMs);
        }
    }

    /// Records a producer epoch without a batch or marker.
    void epochSeen(long producerId, short epoch, long activeMs) {
        hasSeenTransactions = true;
        var state = state(producerId);
        state.startEpoch(epoch);
        state.active(activeMs);
    }

    /// Restores a producer's transaction state from a snapshot.
    void restore(ProducerState state, int coordinatorEpoch, long txnFirstOffset) {
        hasSeenTransactions |= coordinatorEpoch >= 0 || txnFirstOffset != NO_OFFSET;
        state.restore(coordinatorEpoch, txnFirstOffset);
        if (state.hasOpenTransaction()) {
            transactions.begin(state.producerId(), txnFirstOffset);
        }
    }

    /// Writes the full state for [#read], which is more than a [ProducerSnapshot] can store.
    public void write(ByteBuf buffer) {
        buffer.writeInt(producers.size());
        producers.values().forEach(state -> state.write(buffer));
    }

    /// Like [#write], but writes only the state before `end`. The reader replays the batches from `end` on.
    void writeBefore(long end, ByteBuf buffer) {
        var earlier = producers.values().stream()
                .flatMap(state -> state.before(end).stream())
                .toList();
        buffer.writeInt(earlier.size());
        earlier.forEach(state -> state.write(buffer));
    }

    /// Reads the output of [#write].
    public static ProducerStateManager read(ByteBuf buffer) {
        var all = new ProducerStateManager();
        for (var left = buffer.readInt(); left > 0; left--) {
            var state = all.state(buffer.readLong());
            state.read(buffer);
            all.restore(state, buffer.readInt(), buffer.readLong());
        }
        return all;
    }

    /// Returns the first offset of the oldest transaction that is open or whose marker is at or above the high
    /// watermark, or [Long#MAX_VALUE] if there is none.
    public long firstUnstableOffset(long highWatermark) {
        return transactions.firstUnstableOffset(highWatermark);
    }

    /// Returns the first offset of the oldest transaction that is open or whose marker is at or above `durableEnd`,
    /// or [Long#MAX_VALUE] if there is none.
    public long firstUnsettledOffset(long durableEnd) {
        return transactions.firstUnsettledOffset(durableEnd);
    }

    ProducerState state(long producerId) {
        var state = producers.get(producerId);
        if (state == null) {
            if (producers.size() >= LIMIT) {
                makeRoom();
            }
            state = new ProducerState(producerId);
            producers.put(producerId, state);
        }
        return state;
    }

    private void makeRoom() {
        var leaving = producers.values().stream()
                .filter(state -> !state.hasOpenTransaction())
                .sorted(Comparator.comparingLong(ProducerState::lastTimestampMs)
                        .thenComparingLong(ProducerState::producerId))
                .limit(ROOM)
                .toList();
        leaving.forEach(state -> producers.remove(state.producerId()));
    }

    /// Removes the producers that have no open transaction and have been inactive for `expirationMs`.
    ///
    /// @return the number of producers removed
    public int expire(long nowMs, long expirationMs) {
        var before = producers.size();
        producers
                .values()
                .removeIf(state -> !state.hasOpenTransaction() && nowMs - state.lastTimestampMs() >= expirationMs);
        return before - producers.size();
    }

    /// Removes the batches at or after `end`, following a truncation of the log.
    ///
    /// @return false, without any change, if the earlier state must be replayed from the log: the log has had
    ///     transactions, or a producer has no retained batch before `end`
    public boolean truncateTo(long end) {
        if (hasSeenTransactions || !producers.values().stream().allMatch(state -> state.reachesBefore(end))) {
            return false;
        }
        producers.values().forEach(state -> state.truncateTo(end));
        return true;
    }

    /// Copies the recent batches that a scan of the log's end has found for the same producers.
    void recall(ProducerStateManager seen) {
        for (var known : producers.values()) {
            var walked = seen.producers.get(known.producerId());
            if (walked != null) {
                known.recall(walked);
            }
        }
    }

    /// Whether all batches that any producer could still retry are retained.
    boolean areFullyKnown() {
        return producers.values().stream().allMatch(ProducerState::isFullyKnown);
    }

    /// Returns the state of a producer, or null if it is unknown.
    public @Nullable ProducerState find(long producerId) {
        return producers.get(producerId);
    }

    /// Returns the producer with the oldest open transaction.
    public Optional<ProducerState> oldestInTransaction() {
        return transactions.oldestProducer().map(producers::get);
    }

    /// Whether state exists for the producer.
    public boolean knows(long producerId) {
        return producers.containsKey(producerId);
    }

    /// Returns the time of each producer's last activity, in no particular order.
    public LongStream activity() {
        return producers.values().stream().mapToLong(ProducerState::lastTimestampMs);
    }

    public int count() {
        return producers.size();
    }

    /// Visits every producer, in no particular order.
    public void forEach(Consumer<ProducerState> visitor) {
        producers.values().forEach(visitor);
    }
}
