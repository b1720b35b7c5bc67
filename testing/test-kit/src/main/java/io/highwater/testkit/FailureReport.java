package io.highwater.testkit;

import java.util.ArrayList;
import java.util.List;

/// Builds the details of a failed assertion: the topic's records, other topics' records, relay states and faults.
final class FailureReport {
    private static final int MAX_RECORDS_OF_THE_TOPIC = 20;
    private static final int MAX_RECORDS_OF_ANOTHER = 3;

    private FailureReport() {}

    static String of(RecordSource source, String topic) {
        var lines = new ArrayList<String>();
        var topics = source.topics();
        if (topics.contains(topic)) {
            lines.addAll(listing(topic, new Published(source, topic).records(), MAX_RECORDS_OF_THE_TOPIC));
        } else {
            lines.add("Topic '%s' does not exist. Topics: %s".formatted(topic, topics));
        }
        for (var other : topics) {
            var records = new Published(source, other).records();
            if (!other.equals(topic) && !records.isEmpty()) {
                lines.addAll(listing(other, records, MAX_RECORDS_OF_ANOTHER));
            }
        }
        lines.addAll(source.notes());
        return String.join(System.lineSeparator(), lines);
    }

    private static List<String> listing(String topic, List<PublishedRecord> records, int limit) {
        var lines = new ArrayList<String>();
        lines.add("Records of topic '%s' in this test: %s".formatted(topic, records.size()));
        records.stream().limit(limit).forEach(record -> lines.add("  " + record));
        if (records.size() > limit) {
            lines.add("  and %s more".formatted(records.size() - limit));
        }
        return lines;
    }
}
