package io.highwater.kafka.redrive;

import io.highwater.kafka.internal.Scan;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// The dead letter topics, `<origin>-dlt`. A dead letter is waiting until the topic [#AUDIT] has a note about it.
///
/// @param consumer a consumer created with [Scan#SETTINGS]
/// @param patience the timeout of each scan, of the notes and of the dead letters
public record DeadLetterTopics(Consumer<byte[], byte[]> consumer, Duration patience) {
    public static final String AUDIT = "dead_letter_redrives";
    public static final String SUFFIX = "-dlt";

    /// Returns the sorted origins of the dead letter topics among `topics`.
    public static List<String> origins(Collection<String> topics) {
        return topics.stream()
                .filter(topic -> topic.endsWith(SUFFIX))
                .map(DeadLetterTopics::origin)
                .sorted()
                .toList();
    }

    static String origin(String topic) {
        return topic.substring(0, topic.length() - SUFFIX.length());
    }

    /// Visits the waiting dead letters of these topics. Returns false if a scan timed out.
    ///
    /// @param visitor returns whether to continue with the dead letter's partition
    public boolean visitWaiting(List<String> origins, Predicate<DeadLetter> visitor) {
        var scan = new Scan(consumer, patience);
        var letters =
                scan.wholeOf(origins.stream().map(origin -> origin + SUFFIX).toList());
        var notedAtMs = new HashMap<String, Long>();
        var unreadNotes = scan.read(scan.wholeOf(List.of(AUDIT)), note -> {
            DeadLetterPosition.of(note)
                    .filter(place -> place.isAmong(letters))
                    .ifPresent(place -> notedAtMs.merge(place.toString(), note.timestamp(), Math::max));
            return true;
        });
        if (!unreadNotes.isEmpty()) {
            return false;
        }
        var unread = scan.read(letters, letter -> isSettled(letter, notedAtMs) || visitor.test(new DeadLetter(letter)));
        return unread.isEmpty();
    }

    /// Deletes the audit notes older than `before`, and the dead letters that they settled. Kafka deletes only a
    /// prefix of a partition, so a waiting dead letter retains the later ones of its partition, and their notes.
    ///
    /// @param admin a client with DELETE permission on the topics
    /// @throws ExecutionException if the cluster rejects a deletion; settled dead letters remain settled
    public void trim(Admin admin, Instant before) throws InterruptedException, ExecutionException {
        var scan = new Scan(consumer, patience);
        var notes = scan.wholeOf(List.of(AUDIT));
        var notedAtMs = new HashMap<String, Long>();
        var topics = new HashSet<String>();
        var unread = scan.read(notes, note -> {
            boolean isOld = note.timestamp() < before.toEpochMilli();
            DeadLetterPosition.of(note).filter(place -> isOld).ifPresent(place -> {
                notedAtMs.merge(place.toString(), note.timestamp(), Math::max);
                topics.add(place.partition().topic());
            });
            return isOld;
        });
        if (!unread.isEmpty()) {
            return;
        }
        deleteWhile(admin, scan, scan.wholeOf(topics), letter -> isSettled(letter, notedAtMs));
        var left = scan.wholeOf(topics);
        deleteWhile(
                admin,
                scan,
                notes,
                note -> note.timestamp() < before.toEpochMilli()
                        && DeadLetterPosition.of(note)
                                .filter(place -> place.isAmong(left))
                                .isEmpty());
    }

    /// Ignores a note older than the dead letter: it refers to that offset in a deleted, earlier topic.
    private static boolean isSettled(ConsumerRecord<byte[], byte[]> letter, Map<String, Long> notedAtMs) {
        return notedAtMs.getOrDefault(new DeadLetter(letter).place(), Long.MIN_VALUE) >= letter.timestamp();
    }

    private static void deleteWhile(
            Admin admin,
            Scan scan,
            Map<TopicPartition, Scan.Range> ranges,
            Predicate<ConsumerRecord<byte[], byte[]>> isOver)
            throws InterruptedException, ExecutionException {
        var cuts = new HashMap<TopicPartition, RecordsToDelete>();
        scan.read(ranges, record -> {
            boolean goes = isOver.test(record);
            if (goes) {
                cuts.put(
                        new TopicPartition(record.topic(), record.partition()),
                        RecordsToDelete.beforeOffset(record.offset() + 1));
            }
            return goes;
        });
        if (!cuts.isEmpty()) {
            admin.deleteRecords(cuts).all().get();
        }
    }
}
