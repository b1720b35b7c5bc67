package io.highwater.listeners.internal.readmodel;

import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// What a new generation has to read.
///
/// @param missingRecords a clause that says what the topics have lost; empty if they are whole
/// @param deadLettersUntil the time of the group's latest dead letter; null if it has none
record History(
        Map<TopicPartition, Progress> partitions,
        String missingRecords,
        @Nullable Instant deadLettersUntil) {}
