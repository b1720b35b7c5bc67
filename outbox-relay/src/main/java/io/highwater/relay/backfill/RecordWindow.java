package io.highwater.relay.backfill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.UUID;

/// The records of a backfill's topics from the time of its current row on. Records are nearly in the order of their
/// rows' times, so topics of any length are compared in one pass and in bounded memory.
///
/// Thread-safety: none.
final class RecordWindow {
    private static final Comparator<Entry> BY_TIME =
            Comparator.comparing(Entry::created).thenComparingLong(Entry::digest);

    private final int lookAhead;
    private final TreeSet<Entry> entries = new TreeSet<>(BY_TIME.thenComparingLong(Entry::offset));
    private final PriorityQueue<Reading> readings = new PriorityQueue<>(Comparator.comparing(Reading::reached));

    /// @param isLate whether its partition has a record before it that is not older
    record Entry(Instant created, long digest, long offset, boolean isLate) {}

    /// @param reached the oldest time in the last part that was read, so that one wrong time does not hold it back
    /// @param newest  of all records that were read
    private record Reading(String topic, SentRecordReader.Partition partition, Instant reached, Instant newest) {}

    /// @param lookAhead how many records it holds; up to twice as many while a partition has not passed the row
    RecordWindow(int lookAhead) {
        this.lookAhead = lookAhead;
    }

    void add(String topic, SentRecordReader.Partition partition) {
        readings.add(new Reading(topic, partition, Instant.MIN, Instant.MIN));
    }

    /// The last record of this row within the window. No row may be older than the one before.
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

    /// Whether no later row can be found in the topics that it has now.
    boolean isExhausted() {
        return entries.isEmpty() && readings.isEmpty();
    }

    static long digest(String topic, String name) {
        var digest = UUID.nameUUIDFromBytes((topic + " " + name).getBytes(UTF_8));
        return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
    }
}
