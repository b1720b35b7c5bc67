package io.highwater.kafka.deadletter;

import java.util.Comparator;

/// What a plan keeps of a dead letter: positions and hashes, but no content.
///
/// @param group the group that a redrive would reach; empty if that is unknown
/// @param keyHash meaningless without a key
record Entry(
        DeadLetterId id,
        String group,
        long failedAtMs,
        int partition,
        long offset,
        int sizeBytes,
        int originalPartition,
        long originalOffset,
        boolean namesGroup,
        boolean hasUnknownOrder,
        boolean hasKey,
        long keyHash) {

    static final Comparator<Entry> IN_ORIGINAL_ORDER = Comparator.comparingLong(Entry::originalOffset)
            .thenComparingInt(Entry::originalPartition)
            .thenComparingLong(Entry::offset);

    static Entry of(DeadLetter letter, String group) {
        var record = letter.record();
        return new Entry(
                letter.id(),
                group.intern(),
                letter.failedAtMs(),
                record.partition(),
                record.offset(),
                letter.sizeBytes(),
                letter.originalPartition().partition(),
                letter.originalOffset(),
                !letter.group().isEmpty(),
                letter.hasUnknownOrder(),
                record.key() != null,
                record.key() == null ? 0 : DeadLetterId.keyHashOf(record));
    }
}
