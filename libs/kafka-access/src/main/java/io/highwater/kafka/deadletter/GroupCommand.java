package io.highwater.kafka.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Identifies a saga's command to one group by hashes. Each resend is another record with the same id, key and value.
record GroupCommand(String group, long key, long id, long value) {
    private static final Pattern SAGA_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /// Returns empty for a record that has no id, or whose key cannot be that of a saga.
    static Optional<GroupCommand> of(String group, ConsumerRecord<byte[], byte[]> record) {
        var id = DeadLetterHeaders.text(record.headers(), "ce_id");
        if (id.isEmpty()
                || record.key() == null
                || record.value() == null
                || !SAGA_ID.matcher(new String(record.key(), UTF_8)).matches()) {
            return Optional.empty();
        }
        var name = String.join(
                "\0",
                id,
                DeadLetterHeaders.text(record.headers(), "ce_source"),
                DeadLetterHeaders.text(record.headers(), "ce_type"));
        return Optional.of(new GroupCommand(
                group.intern(),
                DeadLetterId.keyHashOf(record),
                DeadLetterId.hash(name.getBytes(UTF_8)),
                DeadLetterId.hash(record.value())));
    }
}
