package io.highwater.kafka.deadletter;

import io.highwater.kafka.internal.Scan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// Decides whether later records have overtaken dead letters. A later record of the same key counts unless it is a dead
/// letter of the same group or a saga's resend of one, because the group has handled it, or will before the redrive
/// arrives.
///
/// Thread-safety: none.
final class OrderCheck {

    private record Source(String group, int partition) {
        static Source of(Entry entry) {
            return new Source(entry.group(), entry.originalPartition());
        }
    }

    private record SourceKey(Source source, long hash) {}

    /// Bounds the size of a request, if one key has many dead letters.
    private static final int MAX_LATER_LETTERS = 20;

    private final Map<Source, LaterRecords> later = new HashMap<>();

    /// The original offsets at which no record of the key was found. Compaction removes a record only if its key has
    /// a later one, which may be a tombstone that is gone by now.
    private final Map<Source, Set<Long>> missing = new HashMap<>();

    /// The dead letters of the later records that did not count, by offset, for the keys that have some.
    private final Map<SourceKey, NavigableMap<Long, DeadLetterId>> laterLetters = new HashMap<>();

    OrderCheck(String origin, List<Entry> entries, WaitingLetters waiting) {
        for (var entry : entries) {
            if (entry.hasKey() && !entry.group().isEmpty()) {
                missing.computeIfAbsent(Source.of(entry), _ -> new HashSet<>()).add(entry.originalOffset());
                later.computeIfAbsent(
                                Source.of(entry),
                                source -> new LaterRecords(
                                        new TopicPartition(origin, source.partition()),
                                        record -> overtakes(record, source, waiting)))
                        .watch(entry.keyHash(), entry.originalOffset());
            }
        }
    }

    private boolean overtakes(ConsumerRecord<byte[], byte[]> record, Source source, WaitingLetters waiting) {
        Objects.requireNonNull(missing.get(source)).remove(record.offset());
        var letter = waiting.unhandledLetterOf(record, source.group());
        if (letter.isEmpty()) {
            return true;
        }
        var key = new SourceKey(source, DeadLetterId.keyHashOf(record));
        if (record.offset() > Objects.requireNonNull(later.get(source)).firstOffsetOf(key.hash())) {
            laterLetters.computeIfAbsent(key, _ -> new TreeMap<>()).put(record.offset(), letter.get());
        }
        return false;
    }

    void catchUp(Scan scan) {
        later.values().forEach(records -> records.catchUp(scan));
    }

    /// Returns why a redrive of this dead letter might overwrite a newer state, or empty if it cannot.
    Optional<String> objectionTo(Entry entry) {
        if (entry.hasUnknownOrder()) {
            return Optional.of("may be overtaken: the dead letter lacks its key or its first offset");
        }
        var records = later.get(Source.of(entry));
        if (records == null || !entry.hasKey()) {
            return Optional.empty();
        }
        var offset = entry.originalOffset();
        if (records.lastOffsetOf(entry.keyHash()) > offset) {
            return Optional.of("overtaken by a later record of its key");
        }
        if (!records.isComplete()) {
            return Optional.of("may be overtaken: its topic could not be read to the end");
        }
        var isRemoved = offset >= 0
                && !records.hasMissedFrom(offset)
                && missing.getOrDefault(Source.of(entry), Set.of()).contains(offset);
        return isRemoved || records.hasMissedFrom(offset + 1)
                ? Optional.of("may be overtaken: its topic no longer has all records since then")
                : Optional.empty();
    }

    /// Returns the offsets of the key's next dead letters. Only the application can tell if they took effect after all.
    List<Long> laterLettersOf(Entry entry) {
        var offsets = laterLetters.get(new SourceKey(Source.of(entry), entry.keyHash()));
        return offsets == null || !entry.hasKey()
                ? List.of()
                : offsets.tailMap(entry.originalOffset(), false).entrySet().stream()
                        .filter(it -> !it.getValue().equals(entry.id()))
                        .map(Map.Entry::getKey)
                        .limit(MAX_LATER_LETTERS)
                        .toList();
    }

    /// Returns the offset from which the application must continue the check.
    long checkedUpTo(Entry entry) {
        var records = later.get(Source.of(entry));
        return records == null || !entry.hasKey() || objectionTo(entry).isPresent()
                ? entry.originalOffset() + 1
                : records.nextOffset();
    }
}
