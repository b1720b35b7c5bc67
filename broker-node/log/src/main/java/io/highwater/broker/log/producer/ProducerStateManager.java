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
    /// Producer id of a batch without one.
    public static final long NO_PRODUCER_ID = -1;

    /// How many producers are remembered at most, those with an open transaction not counted: about 280 bytes each,
    /// so that logs that are opened at the same time leave most of a small heap alone.
    public static final int LIMIT = (int) Math.min(100_000, Runtime.getRuntime().maxMemory() / (4 * 1024));

    /// How many are forgotten at once when the limit is reached, so that the search for them is rare.
    private static final int ROOM = LIMIT / 16;

    private final LongObjectHashMap<ProducerState> producers = new LongObjectHashMap<>();
    private final OpenTransactions transactions = new OpenTransactions();
    private boolean hasSeenTransactions;

    /// Checks the sequence of a batch from a client.
    public SequenceCheck check(long producerId, short epoch, int baseSequence, int lastSequence) {
        var state = producers.get(producerId);
        return state == null ? SequenceCheck.NEXT : state.check(epoch, baseSequence, lastSequence);
    }

    /// The batch that [SequenceCheck#DUPLICATE] speaks of.
    public Optional<BatchMetadata> duplicateOf(long producerId, short epoch, int baseSequence, int lastSequence) {
        var state = producers.get(producerId);
        if (state == null) {
            return Optional.empty();
        }
        var slot = state.duplicateSlot(epoch, baseSequence, lastSequence);
        return slot < 0 ? Optional.empty() : Optional.of(state.batchIn(slot));
    }

    /// Takes note of a data batch that is in the log now.
    ///
    /// @param activeMs when the producer was active: the time of the append, or the batch's timestamp in recovery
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

    /// Takes note of a transaction marker that is in the log now. A marker is activity: a producer must not expire
    /// between a transaction's data and its end.
    ///
    /// @param offset   offset of the marker
    /// @param activeMs as in [#dataAppended]
    /// @return the transaction that it ended; empty when the log has nothing of it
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

    /// The timestamp of a marker that was just noted.
    void markerAt(long producerId, long timestampMs) {
        if (producerId != NO_PRODUCER_ID) {
            state(producerId).markerAt(timestampMs);
        }
    }

    /// Takes note of an epoch of which nothing else is known.
    void epochSeen(long producerId, short epoch, long activeMs) {
        hasSeenTransactions = true;
        var state = state(producerId);
        state.startEpoch(epoch);
        state.active(activeMs);
    }

    /// Takes over a producer from a snapshot.
    void restore(ProducerState state, int coordinatorEpoch, long txnFirstOffset) {
        hasSeenTransactions |= coordinatorEpoch >= 0 || txnFirstOffset != NO_OFFSET;
        state.restore(coordinatorEpoch, txnFirstOffset);
        if (state.hasOpenTransaction()) {
            transactions.begin(state.producerId(), txnFirstOffset);
        }
    }

    /// Writes down all that is known, for [#read]: more than a [ProducerSnapshot] has room for.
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

    /// The producers that [#write] has written down.
    public static ProducerStateManager read(ByteBuf buffer) {
        var all = new ProducerStateManager();
        for (var left = buffer.readInt(); left > 0; left--) {
            var state = all.state(buffer.readLong());
            state.read(buffer);
            all.restore(state, buffer.readInt(), buffer.readLong());
        }
        return all;
    }

    /// First offset of the oldest transaction that is open, or was ended behind the high watermark;
    /// [Long#MAX_VALUE] when there is none.
    public long firstUnstableOffset(long highWatermark) {
        return transactions.firstUnstableOffset(highWatermark);
    }

    /// First offset of the oldest transaction that is open, or was ended behind `durableEnd`; [Long#MAX_VALUE] when
    /// there is none.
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

    /// Forgets producers without an open transaction that were inactive for `expirationMs`.
    ///
    /// @return how many were forgotten
    public int expire(long nowMs, long expirationMs) {
        var before = producers.size();
        producers
                .values()
                .removeIf(state -> !state.hasOpenTransaction() && nowMs - state.lastTimestampMs() >= expirationMs);
        return before - producers.size();
    }

    /// Forgets the batches from `end` on, which were cut off the log.
    ///
    /// @return false, and nothing is forgotten, when the earlier state can only be read from the log: after
    /// transactions, or when no older batch of a producer is remembered
    public boolean truncateTo(long end) {
        if (hasSeenTransactions || !producers.values().stream().allMatch(state -> state.reachesBefore(end))) {
            return false;
        }
        producers.values().forEach(state -> state.truncateTo(end));
        return true;
    }

    /// Takes over what a walk through the end of the log has seen of the same producers.
    void recall(ProducerStateManager seen) {
        for (var known : producers.values()) {
            var walked = seen.producers.get(known.producerId());
            if (walked != null) {
                known.recall(walked);
            }
        }
    }

    /// Whether no older batch of any producer could still be sent again.
    boolean areFullyKnown() {
        return producers.values().stream().allMatch(ProducerState::isFullyKnown);
    }

    /// Returns the state of a producer, or null if it is unknown.
    public @Nullable ProducerState find(long producerId) {
        return producers.get(producerId);
    }

    /// The producer whose transaction has been open longest.
    public Optional<ProducerState> oldestInTransaction() {
        return transactions.oldestProducer().map(producers::get);
    }

    /// Whether anything is remembered of a producer.
    public boolean knows(long producerId) {
        return producers.containsKey(producerId);
    }

    /// When each producer was last active, in no particular order.
    public LongStream activity() {
        return producers.values().stream().mapToLong(ProducerState::lastTimestampMs);
    }

    /// How many producers are known.
    public int count() {
        return producers.size();
    }

    /// Shows every producer, in no particular order.
    public void forEach(Consumer<ProducerState> visitor) {
        producers.values().forEach(visitor);
    }
}
