package io.highwater.kafka.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.kafka.Scan;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;

/// The topics `<origin>-dlt`. A letter in them waits until the topic [#AUDIT] has a note about it.
///
/// @param consumer made with [Scan#SETTINGS]
/// @param patience for the notes, and again for the letters
public record DeadLetterTopics(Consumer<byte[], byte[]> consumer, Duration patience) {
    public static final String AUDIT = "dead_letter_redrives";
    public static final String SUFFIX = "-dlt";

    /// The topics that have a dead letter topic among these, sorted.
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

    /// Returns false when the time did not suffice for all letters.
    ///
    /// @param visitor says whether it wants more of the letter's partition
    public boolean visitWaiting(List<String> origins, Predicate<DeadLetter> visitor) {
        var scan = new Scan(consumer, patience);
        var letters =
                scan.wholeOf(origins.stream().map(origin -> origin + SUFFIX).toList());
        var done = new HashSet<String>();
        var unreadNotes = scan.read(scan.wholeOf(List.of(AUDIT)), note -> {
            if (note.key() != null) {
                done.add(new String(note.key(), UTF_8));
            }
            return true;
        });
        if (!unreadNotes.isEmpty()) {
            return false;
        }
        var unread = scan.read(letters, message -> {
            var letter = new DeadLetter(message);
            return done.contains(letter.place()) || visitor.test(letter);
        });
        return unread.isEmpty();
    }
}
