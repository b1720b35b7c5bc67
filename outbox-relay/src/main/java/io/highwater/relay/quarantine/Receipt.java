package io.highwater.relay.quarantine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;

/// Says that a source has sent its held rows of one topic, up to and including the number `upTo`. It follows the rows
/// in their partition of the quarantine, so that it cannot expire or be deleted before them.
record Receipt(String source, String topic, long upTo) {
    private static final String HEADER = "hw_receipt";
    private static final Pattern FORM = Pattern.compile("(\\S+) (\\S+) ([0-9]{1,18})");

    /// Returns the receipt in a record of the quarantine, or empty if the record is a row.
    static Optional<Receipt> of(ConsumerRecord<byte[], byte[]> record) {
        return Optional.ofNullable(record.headers().lastHeader(HEADER))
                .map(Header::value)
                .map(value -> FORM.matcher(new String(value, UTF_8)))
                .filter(Matcher::matches)
                .map(parts -> new Receipt(parts.group(1), parts.group(2), Long.parseLong(parts.group(3))));
    }

    ProducerRecord<byte[], byte[]> toRecord(String quarantineTopic) {
        var key = source + " " + topic;
        var record = new ProducerRecord<>(quarantineTopic, 0, key.getBytes(UTF_8), new byte[0]);
        record.headers().add(HEADER, (key + " " + upTo).getBytes(UTF_8));
        return record;
    }
}
