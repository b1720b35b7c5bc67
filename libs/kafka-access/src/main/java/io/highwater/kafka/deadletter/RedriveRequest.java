package io.highwater.kafka.deadletter;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/// Asks the instance that has the original partition to handle a dead letter.
///
/// @param topic the dead letter topic, in which the dead letter was at `partition` and `offset`
/// @param round counts the redrives of the dead letter. Two operators who have seen the same state ask for the same
///     round, which runs once
/// @param checkedUpTo the offset from which a record of the same key would have overtaken it, or [#IN_ANY_ORDER]
/// @param laterLetters the original offsets of the key's later dead letters, which overtake it if
/// they have taken effect
public record RedriveRequest(
        String topic,
        String group,
        int round,
        long failedAtMs,
        int partition,
        long offset,
        int sizeBytes,
        int originalPartition,
        long originalOffset,
        long checkedUpTo,
        List<Long> laterLetters) {

    static final long IN_ANY_ORDER = Long.MAX_VALUE;

    public RedriveRequest {
        // A ledger can hold 100,000 requests with the same names.
        topic = topic.intern();
        group = group.intern();
        laterLetters = List.copyOf(laterLetters);
    }

    public TopicPartition origin() {
        return new TopicPartition(DeadLetterTopics.originOf(topic), originalPartition);
    }
}
