package io.highwater.listeners.internal.readmodel;

import io.highwater.kafka.deadletter.DeadLetter;
import io.highwater.kafka.deadletter.DeadLetterPurge;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.internal.Scan;
import io.highwater.listeners.internal.client.DeadLetterClients;
import io.highwater.listeners.internal.queue.RecordKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The dead letters of a read model whose records a replay reads again. Once it has, they are deleted: each record has
/// then taken effect, or has a newer dead letter. One whose record the topic has lost is the last copy, and stays.
///
/// Thread-safety: any thread. Each method throws Kafka's exceptions if the cluster fails.
///
/// @param connection the addresses and credentials of the cluster that has the dead letters
record ReplacedLetters(String group, Set<String> topics, Map<String, Object> connection) {
    /// @param offsets the original offsets of the dead letters that have never taken effect
    /// @param until the time of the latest dead letter; null if there is none
    record Found(
            Map<TopicPartition, Set<Long>> offsets,
            @Nullable Instant until) {
        History addTo(Map<TopicPartition, Progress> measured, String missingRecords) {
            var partitions = new HashMap<>(measured);
            partitions.replaceAll((partition, it) -> it.withDeadOffsets(offsets.getOrDefault(partition, Set.of())));
            return new History(partitions, missingRecords, until);
        }
    }

    /// The timestamp tells a record from one at the same offset of an earlier topic.
    private record Origin(TopicPartition partition, long offset, long timestampMs) {
        static Origin of(ConsumerRecord<?, ?> record) {
            return new Origin(RecordKey.partitionOf(record), record.offset(), record.timestamp());
        }
    }

    /// Neighbouring records, which one scan reads. The records between distant dead letters are not read.
    private record Stretch(TopicPartition partition, long number) {
        private static final int OFFSETS = 10_000;

        static Stretch of(Origin origin) {
            return new Stretch(origin.partition(), origin.offset() / OFFSETS);
        }
    }

    Found find() {
        var offsets = new HashMap<TopicPartition, Set<Long>>();
        var times = new LongSummaryStatistics();
        try (var clients = new DeadLetterClients(connection)) {
            visit(clients.scan(), letter -> {
                times.accept(letter.failedAt().toEpochMilli());
                if (!ReplayedHeader.isOn(letter.record(), group)) {
                    var origin = Origin.of(letter.original());
                    offsets.computeIfAbsent(origin.partition(), _ -> new HashSet<>())
                            .add(origin.offset());
                }
            });
        }
        return new Found(offsets, times.getCount() == 0 ? null : Instant.ofEpochMilli(times.getMax()));
    }

    /// Must be called when a replay has reached its ends.
    ///
    /// @param until the time of the latest dead letter before that replay
    void delete(Instant until) {
        try (var clients = new DeadLetterClients(connection);
                var admin = clients.newAdmin()) {
            var replayed = originsInTopics(clients.scan(), until);
            var purge = new DeadLetterPurge(clients.scan(), admin, clients.producer(), InstantSource.system());
            for (var topic : topics) {
                requireComplete(purge.run(
                        topic + DeadLetterTopics.SUFFIX,
                        letter -> letter.group().equals(group)
                                && !letter.failedAt().isAfter(until)
                                && replayed.contains(Origin.of(letter.original()))));
            }
        }
    }

    /// Returns the origins of the dead letters up to this time whose records the topics still have.
    private Set<Origin> originsInTopics(Scan scan, Instant until) {
        var origins = new HashSet<Origin>();
        visit(scan, letter -> {
            if (!letter.failedAt().isAfter(until)) {
                origins.add(Origin.of(letter.original()));
            }
        });
        var stretches = new HashMap<Stretch, Scan.Range>();
        origins.forEach(
                origin -> stretches.merge(Stretch.of(origin), Scan.Range.of(origin.offset()), Scan.Range::span));
        var whole = scan.wholeOf(topics);
        var found = new HashSet<Origin>();
        stretches.forEach((stretch, range) -> {
            var inLog = range.within(whole.getOrDefault(stretch.partition(), new Scan.Range(0, 0)));
            requireComplete(scan.readAll(Map.of(stretch.partition(), inLog), record -> {
                if (origins.contains(Origin.of(record))) {
                    found.add(Origin.of(record));
                }
            }));
        });
        return found;
    }

    private void visit(Scan scan, Consumer<DeadLetter> visitor) {
        for (var topic : topics) {
            requireComplete(DeadLetterTopics.visit(scan, topic + DeadLetterTopics.SUFFIX, letter -> {
                if (letter.group().equals(group)) {
                    visitor.accept(letter);
                }
            }));
        }
    }

    private void requireComplete(boolean isComplete) {
        if (!isComplete) {
            throw new TimeoutException("the dead letters of the group %s could not be read in time".formatted(group));
        }
    }
}
