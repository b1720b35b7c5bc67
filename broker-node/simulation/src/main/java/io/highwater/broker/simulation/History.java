package io.highwater.broker.simulation;

import io.highwater.broker.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Records the responses that clients received, and checks that they are consistent with a single log. Every value is
/// written once per run, so a value that is found twice is a duplicate.
///
/// Checked immediately: a record that was acknowledged or read at an offset stays there. Checked at the end, against
/// the whole log: no acknowledged record is missing, and each producer's records are in order.
final class History {
    private final Map<TopicPartition, OfPartition> partitions = new HashMap<>();
    private final Map<Committed, Long> committed = new HashMap<>();

    /// The key of a committed offset.
    private record Committed(String group, TopicPartition partition) {}

    private static final class OfPartition {
        private final TreeMap<Long, Value> byOffset = new TreeMap<>();
        private final Map<Value, Long> offsets = new HashMap<>();
        /// The values that were acknowledged without an offset.
        private final List<Value> somewhere = new ArrayList<>();
        /// The highest reported high watermark, by leader epoch.
        private final Map<Integer, Long> highWatermarks = new HashMap<>();
        private int epoch;
    }

    /// A record value: the `number`th that a producer sent to a partition.
    record Value(String producer, long number) {
        static Value parse(String text) {
            int at = text.lastIndexOf('#');
            if (at < 0) {
                throw new Violation("no producer has written the record '%s'".formatted(text));
            }
            return new Value(text.substring(0, at), Long.parseLong(text.substring(at + 1)));
        }

        @Override
        public String toString() {
            return producer + "#" + number;
        }
    }

    /// Records that a value was acknowledged or read at an offset below the high watermark.
    void isAt(TopicPartition partition, long offset, Value value, String witness) {
        OfPartition here = of(partition);
        Value before = here.byOffset.put(offset, value);
        if (before != null && !before.equals(value)) {
            throw new Violation(
                    "%s offset %s was %s and is %s now, says %s".formatted(partition, offset, before, value, witness));
        }
        Long elsewhere = here.offsets.put(value, offset);
        if (elsewhere != null && elsewhere != offset) {
            throw new Violation(
                    "%s has %s twice, at %s and %s, says %s".formatted(partition, value, elsewhere, offset, witness));
        }
    }

    /// Records that a value was acknowledged as a duplicate, without an offset.
    void isSomewhere(TopicPartition partition, Value value) {
        of(partition).somewhere.add(value);
    }

    /// Returns the minimum high watermark that a new request must see in an epoch. Responses to concurrent requests
    /// may arrive out of order.
    long highWatermark(TopicPartition partition, int epoch) {
        return of(partition).highWatermarks.getOrDefault(epoch, 0L);
    }

    /// Returns the newest leader epoch that acknowledged a write or reported a high watermark. Positions carry
    /// their epoch, so clients reject older leaders (KIP-320).
    int epoch(TopicPartition partition) {
        return of(partition).epoch;
    }

    /// Records that an epoch's leader acknowledged a write or reported a high watermark.
    void sawEpoch(TopicPartition partition, int epoch) {
        OfPartition here = of(partition);
        here.epoch = Math.max(here.epoch, epoch);
    }

    /// Records the high watermark that an epoch's leader reported, and checks that it has not decreased.
    ///
    /// @param known the high watermark that was known when the request was sent
    void highWatermark(TopicPartition partition, int epoch, long known, long highWatermark) {
        if (highWatermark < known) {
            throw new Violation("the high watermark of %s went back from %s to %s in epoch %s"
                    .formatted(partition, known, highWatermark, epoch));
        }
        of(partition).highWatermarks.merge(epoch, highWatermark, Math::max);
        sawEpoch(partition, epoch);
    }

    /// Checks the final log: no acknowledged record is missing, and each producer's records are in order.
    void isComplete(TopicPartition partition, SortedMap<Long, Value> log) {
        OfPartition here = of(partition);
        here.byOffset.forEach((offset, value) -> {
            if (!value.equals(log.get(offset))) {
                throw new Violation("%s lost %s at offset %s; the log has %s there and ends at %s"
                        .formatted(partition, value, offset, log.get(offset), log.isEmpty() ? 0 : log.lastKey()));
            }
        });
        here.somewhere.forEach(value -> {
            if (!log.containsValue(value)) {
                throw new Violation(
                        "%s lost %s, of which its producer was told that it is there".formatted(partition, value));
            }
        });
        var last = new HashMap<String, Long>();
        log.forEach((offset, value) -> {
            Long before = last.put(value.producer(), value.number());
            if (before != null && before >= value.number()) {
                throw new Violation("%s has %s at offset %s after number %s of the same producer"
                        .formatted(partition, value, offset, before));
            }
        });
    }

    /// Records an acknowledged offset commit.
    void committed(String group, TopicPartition partition, long offset) {
        committed.merge(new Committed(group, partition), offset, Math::max);
    }

    /// Returns the committed offset that the group must find if it fetches it now; -1 if there is none.
    long committed(String group, TopicPartition partition) {
        return committed.getOrDefault(new Committed(group, partition), -1L);
    }

    /// Returns the offset after the last record that is known to be in the partition.
    long end(TopicPartition partition) {
        TreeMap<Long, Value> known = of(partition).byOffset;
        return known.isEmpty() ? 0 : known.lastKey() + 1;
    }

    /// Returns the number of records that are known to be in a partition.
    int size(TopicPartition partition) {
        return of(partition).byOffset.size();
    }

    private OfPartition of(TopicPartition partition) {
        return partitions.computeIfAbsent(partition, _ -> new OfPartition());
    }
}
