package io.highwater.kafka.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.kafka.internal.Scan;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// The partition and offset of a dead letter. Its string form, as in [DeadLetter#place], is the key of an audit note.
record DeadLetterPosition(TopicPartition partition, long offset) {
    private static final Pattern TEXT = Pattern.compile("([-.\\w]{1,245}-dlt)-(\\d{1,9})@(\\d{1,18})");

    /// Parses the key of an audit note. Returns empty if the key is not a position.
    static Optional<DeadLetterPosition> of(ConsumerRecord<byte[], byte[]> note) {
        return Optional.ofNullable(note.key())
                .map(key -> TEXT.matcher(new String(key, UTF_8)))
                .filter(Matcher::matches)
                .map(found -> new DeadLetterPosition(
                        new TopicPartition(found.group(1), Integer.parseInt(found.group(2))),
                        Long.parseLong(found.group(3))));
    }

    boolean isAmong(Map<TopicPartition, Scan.Range> letters) {
        Scan.Range range = letters.get(partition);
        return range != null && offset >= range.start() && offset < range.end();
    }

    @Override
    public String toString() {
        return partition + "@" + offset;
    }
}
