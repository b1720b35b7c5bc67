package io.highwater.kafka.deadletter;

import io.highwater.kafka.internal.Scan;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The names of the topics that hold dead letters, and the notes about them.
public final class DeadLetterTopics {

    /// The suffix of the listeners' dead letter topics, after the name of the original topic.
    public static final String SUFFIX = "-dlt";

    /// The suffix of other programs' dead letter topics. Their records can be listed and discarded, but not redriven.
    public static final String OTHER_SUFFIX = "dead-letters";

    /// The operators' decisions. Applications only read it.
    public static final String AUDIT = "dead_letter_redrives";

    /// The applications' answers to redrives.
    public static final String RESULTS = "dead_letter_results";

    private DeadLetterTopics() {}

    /// Returns the dead letter topics among these, sorted.
    public static List<String> among(Collection<String> topics) {
        return topics.stream()
                .filter(topic -> topic.endsWith(SUFFIX) || topic.endsWith("-" + OTHER_SUFFIX))
                .sorted()
                .toList();
    }

    /// Finds the dead letter topic that an operator means: that of the named topic, or else the named topic itself.
    public static Optional<String> find(String name, Collection<String> topics) {
        return Stream.of(name + SUFFIX, name).filter(among(topics)::contains).findFirst();
    }

    /// Returns the original topic of a listeners' dead letter topic, and the name of any other unchanged.
    public static String originOf(String topic) {
        return topic.endsWith(SUFFIX) ? topic.substring(0, topic.length() - SUFFIX.length()) : topic;
    }

    /// Visits all dead letters of a topic, and follows those that a purge moves meanwhile.
    ///
    /// @return false if the scan timed out
    public static boolean visit(Scan scan, String topic, Consumer<DeadLetter> visitor) {
        var ranges = scan.wholeOf(List.of(topic));
        var unread = ranges;
        while (!unread.isEmpty()) {
            if (!scan.readAll(unread, record -> visitor.accept(new DeadLetter(record)))) {
                return false;
            }
            var before = ranges;
            ranges = scan.wholeOf(List.of(topic));
            unread = new HashMap<>();
            for (var now : ranges.entrySet()) {
                var earlier = before.get(now.getKey());
                if (earlier != null && now.getValue().start() > earlier.start()) {
                    unread.put(
                            now.getKey(),
                            new Scan.Range(earlier.end(), now.getValue().end()));
                }
            }
        }
        return true;
    }
}
