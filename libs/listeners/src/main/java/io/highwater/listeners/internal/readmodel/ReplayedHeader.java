package io.highwater.listeners.internal.readmodel;

import io.highwater.outbox.internal.message.EnvelopeReader;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Marks a record that fails in a replay, though its group had handled it before its inbox row expired. Its dead letter
/// keeps the header, by which a redrive or the next replay knows that its appends are sent.
public final class ReplayedHeader {
    private static final String NAME = "highwater_replayed";

    private ReplayedHeader() {}

    public static void addTo(ConsumerRecord<?, ?> record, String group) {
        record.headers().remove(NAME).add(NAME, group.getBytes(StandardCharsets.UTF_8));
    }

    public static boolean isOn(ConsumerRecord<?, ?> record, String group) {
        return EnvelopeReader.header(record, NAME).filter(group::equals).isPresent();
    }
}
