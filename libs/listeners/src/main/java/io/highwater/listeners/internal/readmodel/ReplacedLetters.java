package io.highwater.listeners.internal.readmodel;

import io.highwater.kafka.deadletter.DeadLetter;
import io.highwater.kafka.deadletter.DeadLetterPurge;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.listeners.internal.client.DeadLetterClients;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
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
    /// The original offsets of dead letters, and the time of the latest, which is null if there is none.
    record Found(
            Map<TopicPartition, Set<Long>> offsets,
            @Nullable Instant until) {
        History addTo(Map<TopicPartition, Progress> measured, String missingRecords) {
            var partitions = new HashMap<>(measured);
            partitions.replaceAll((partition, it) -> it.withDeadOffsets(offsets.getOrDefault(partition, Set.of())));
            return new History(partitions, missingRecords, until);
        }
    }

    Found find() {
        var offsets = new HashMap<TopicPartition, Set<Long>>();
        var times = new LongSummaryStatistics();
        try (var clients = new DeadLetterClients(connection)) {
            for (var topic : topics) {
                requireComplete(DeadLetterTopics.visit(clients.scan(), topic + DeadLetterTopics.SUFFIX, letter -> {
                    if (letter.group().equals(group)) {
                        offsets.computeIfAbsent(letter.originalPartition(), _ -> new HashSet<>())
                                .add(letter.originalOffset());
                        times.accept(letter.failedAt().toEpochMilli());
                    }
                }));
            }
        }
        return new Found(offsets, times.getCount() == 0 ? null : Instant.ofEpochMilli(times.getMax()));
    }

    /// @param generation a replay that has reached its ends
    /// @param now the partitions as they are now, because retention may have overtaken the replay
    void delete(Generation generation, Instant until, Map<TopicPartition, Progress> now) {
        Predicate<DeadLetter> isReplaced = letter -> {
            var replayed = generation.partitions.get(letter.originalPartition());
            var present = now.get(letter.originalPartition());
            return letter.group().equals(group)
                    && !letter.failedAt().isAfter(until)
                    && replayed != null
                    && present != null
                    && replayed.deadOffsets().contains(letter.originalOffset())
                    && letter.originalOffset() >= present.startOffset()
                    && letter.originalOffset() < replayed.endOffset();
        };
        try (var clients = new DeadLetterClients(connection);
                var admin = clients.newAdmin()) {
            var purge = new DeadLetterPurge(clients.scan(), admin, clients.producer(), InstantSource.system());
            topics.forEach(topic -> requireComplete(purge.run(topic + DeadLetterTopics.SUFFIX, isReplaced)));
        }
    }

    private void requireComplete(boolean isComplete) {
        if (!isComplete) {
            throw new TimeoutException("the dead letters of the group %s could not be read in time".formatted(group));
        }
    }
}
