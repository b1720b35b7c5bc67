package io.highwater.relay.backfill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.UUID;

/// A sliding window over the records of a backfill's topics, starting at the current row's time. Records are almost in
/// time order, so topics of any length are compared in one pass and in bounded memory.
///
/// Thread-safety: none.
final class RecordWindow {
    private static final Comparator<Entry> BY_TIME =
            Comparator.comparing(Entry::created).thenComparingLong(Entry::digest);

    private final int lookAhead;
    private final TreeSet<Entry> entries = new TreeSet<>(BY_TIME.thenComparingLong(Entry::offset));
    private final PriorityQueue<Reading> readings = new PriorityQueue<>(Comparator.comparing(Reading::reached));

    /// @param isLate whether an earlier record in the partition has the same or a later time
    record Entry(Instant created, long digest, long offset, boolean isLate) {}

    /// @param reached the oldest time in the last chunk read, so that one wrong timestamp cannot stall the
    ///     partition
    /// @param newest the latest time of all records read
    private record Reading(String topic, SentRecordReader.Partition partition, Instant reached, Instant newest) {}

    /// @param lookAhead the window's size in records; doubled while a partition has not passed the current row
    RecordWindow(int lookAhead) {
        this.lookAhead = lookAhead;
    }

    void add(String topic, SentRecordReader.Partition partition) {
        readings.add(new Reading(topic, partition, Instant.MIN, Instant.MIN));
    }

    /// Removes a row's records from the window, and returns the last one. Rows must be passed oldest first.
    Optional<Entry> take(String topic, String id, Instant created) {
        while (!entries.isEmpty() && entries.first().created().isBefore(created)) {
            entries.removeFirst();
        }
        while (!readings.isEmpty()
                && entries.size() < (readings.element().reached().isAfter(created) ? lookAhead : 2 * lookAhead)) {
            readOn(readings.remove(), created);
        }
        var digest = digest(topic, id);
        var ofRow =
                entries.subSet(new Entry(created, digest, 0, false), new Entry(created, digest, Long.MAX_VALUE, false));
        var last = ofRow.isEmpty() ? Optional.<Entry>empty() : Optional.of(ofRow.last());
        ofRow.clear();
        return last;
    }

    private void readOn(Reading reading, Instant from) {
        var part = reading.partition().next(Math.ceilDiv(lookAhead, 4 * (readings.size() + 1)));
        var oldest = Instant.MAX;
        var newest = reading.newest();
        for (var sent : part) {
            var isLate = !sent.created().isAfter(newest);
            if (!sent.created().isBefore(from)) {
                entries.add(new Entry(sent.created(), digest(reading.topic(), sent.id()), sent.offset(), isLate));
            }
            newest = isLate ? newest : sent.created();
            oldest = sent.created().isBefore(oldest) ? sent.created() : oldest;
        }
        if (!part.isEmpty()) {
            readings.add(new Reading(reading.topic(), reading.partition(), oldest, newest));
        }
    }

    boolean hasSeenAllOf(String topic) {
        return readings.stream().noneMatch(reading -> reading.topic().equals(topic));
    }

    /// Whether the topics added so far have no records left to match.
    boolean isExhausted() {
        return entries.isEmpty() && readings.isEmpty();
    }

    static long digest(String topic, String name) {
        var digest = UUID.nameUUIDFromBytes((topic + " " + name).getBytes(UTF_8));
        return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
    }
}
