package io.highwater.kafka.deadletter;

import io.highwater.kafka.internal.Futures;
import io.highwater.kafka.internal.Scan;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/// Deletes the dead letters that were redriven or discarded. Kafka deletes only the beginning of a partition, so the
/// waiting ones among them are first copied to its end. A copy keeps its id, so a purge that is killed, or runs beside
/// another, loses nothing and doubles nothing.
///
/// Thread-safety: as the scan's consumer. Each method throws Kafka's exceptions if the cluster fails.
///
/// @param producer a producer created with [#PRODUCER_SETTINGS]
public record DeadLetterPurge(Scan scan, Admin admin, Producer<byte[], byte[]> producer, InstantSource clock) {

    /// A dead letter may fit into its topic only if it is compressed, as its first producer may have done.
    public static final Map<String, Object> PRODUCER_SETTINGS =
            Map.of("compression.type", "gzip", "max.request.size", 32 << 20, "acks", "all");

    /// Kafka's default `segment.ms`. A record that is this much younger than another goes into another file.
    private static final Duration SEGMENT_AGE = Duration.ofDays(7);

    private static final Duration NOTES_KEPT = Duration.ofDays(365);
    private static final int MAX_UNACKNOWLEDGED_BYTES = 2_000_000;
    private static final int RECORD_OVERHEAD_BYTES = 1_000;

    /// Purges one dead letter topic.
    ///
    /// @return false if the scan timed out, so that settled dead letters may be left
    public boolean run(String topic, Ledger ledger) {
        return ledger.isEmpty() || run(topic, ledger::isSettled);
    }

    /// Purges the dead letters of one topic that `isSettled` selects, like [#run(String, Ledger)].
    public boolean run(String topic, Predicate<DeadLetter> isSettled) {
        var whole = scan.wholeOf(List.of(topic));
        var settled = new HashMap<TopicPartition, Scan.Range>();
        var first = new HashMap<TopicPartition, DeadLetter>();
        var isComplete = scan.readAll(whole, record -> {
            var partition = new TopicPartition(topic, record.partition());
            var letter = new DeadLetter(record);
            var start = first.computeIfAbsent(partition, _ -> letter).record().offset();
            if (isSettled.test(letter)) {
                settled.put(partition, new Scan.Range(start, record.offset() + 1));
            }
        });
        for (var each : whole.entrySet()) {
            var partition = each.getKey();
            if (each.getValue().start() > 0 && sharesOldSegment(first.get(partition)) && keepsForGood(topic)) {
                isComplete &= move(partition, each.getValue(), isSettled, true);
            } else if (settled.containsKey(partition)) {
                isComplete &= move(partition, settled.get(partition), isSettled, false);
            }
        }
        return isComplete;
    }

    /// A broker keeps the file of deleted records while it has a waiting one too, so all must move once more.
    private boolean sharesOldSegment(@Nullable DeadLetter first) {
        return first != null
                && first.record().headers().lastHeader(DeadLetterHeaders.FRESH_SEGMENT) == null
                && first.record().timestamp()
                        < clock.instant().minus(SEGMENT_AGE).toEpochMilli();
    }

    private boolean keepsForGood(String topic) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return Futures.get(admin.describeConfigs(List.of(resource)).all()).values().stream()
                .allMatch(config ->
                        "-1".equals(config.get(TopicConfig.RETENTION_MS_CONFIG).value()));
    }

    /// Copies the waiting dead letters of the range, and deletes as much of it as was read.
    private boolean move(
            TopicPartition partition, Scan.Range range, Predicate<DeadLetter> isSettled, boolean opensSegment) {
        deleteBefore(partition, range.start()); // If deleting is forbidden, each run would add more copies.
        var copier = new Copier(keepsForGood(partition.topic()), opensSegment);
        var unread = scan.read(Map.of(partition, range), record -> {
                    Optional.of(new DeadLetter(record))
                            .filter(letter -> !isSettled.test(letter))
                            .ifPresent(copier::copy);
                    return true;
                })
                .get(partition);
        copier.awaitAcknowledged();
        deleteBefore(partition, unread == null ? range.end() : unread.start());
        return unread == null;
    }

    private void deleteBefore(TopicPartition partition, long offset) {
        Futures.get(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                .all());
    }

    /// Deletes the notes that are a year old. It purges all topics first, or their settled dead letters
    /// would wait again.
    public void trimNotes() {
        var beforeMs = clock.instant().minus(NOTES_KEPT).toEpochMilli();
        var ends = new HashMap<TopicPartition, Long>();
        scan.read(scan.wholeOf(List.of(DeadLetterTopics.AUDIT, DeadLetterTopics.RESULTS)), note -> {
            var isOld = note.timestamp() < beforeMs;
            if (isOld) {
                ends.put(new TopicPartition(note.topic(), note.partition()), note.offset() + 1);
            }
            return isOld;
        });
        if (!ends.isEmpty()
                && DeadLetterTopics.among(Futures.get(admin.listTopics().names())).stream()
                        .allMatch(topic -> run(topic, new Ledger(List.of(topic)).catchUp(scan)))) {
            ends.forEach(this::deleteBefore);
        }
    }

    private final class Copier {
        private final boolean keepsForGood;
        private final Set<Long> copied = new HashSet<>();
        private final List<Future<?>> unacknowledged = new ArrayList<>();
        private long unacknowledgedBytes;
        private boolean opensSegment;

        Copier(boolean keepsForGood, boolean opensSegment) {
            this.keepsForGood = keepsForGood;
            this.opensSegment = opensSegment;
        }

        void copy(DeadLetter letter) {
            if (copied.size() == WaitingLetters.MAX_LETTERS) {
                copied.clear();
            }
            if (!copied.add(letter.id().bits() ^ letter.failedAtMs())) {
                return;
            }
            // A new timestamp would prolong a retention that the user has chosen.
            var copy =
                    letter.copy(keepsForGood ? clock.millis() : letter.record().timestamp());
            if (opensSegment) {
                copy.headers().add(DeadLetterHeaders.FRESH_SEGMENT, new byte[0]);
                opensSegment = false;
            }
            unacknowledged.add(producer.send(copy));
            unacknowledgedBytes += letter.sizeBytes() + RECORD_OVERHEAD_BYTES;
            if (unacknowledgedBytes > MAX_UNACKNOWLEDGED_BYTES) {
                awaitAcknowledged();
            }
        }

        void awaitAcknowledged() {
            unacknowledged.forEach(Futures::get);
            unacknowledged.clear();
            unacknowledgedBytes = 0;
        }
    }
}
