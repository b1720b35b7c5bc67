package io.highwater.kafka.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// Identifies a dead letter wherever its copies lie. It is a hash of 64 bits, written as 16 hexadecimal digits.
public record DeadLetterId(long bits) {

    private static final Pattern TEXT = Pattern.compile("[0-9a-f]{16}");

    /// The timestamp tells a record from one at the same offset of an earlier topic with the same name.
    static DeadLetterId of(TopicPartition partition, long offset, long timestampMs, String group) {
        return new DeadLetterId(hash((partition + "@" + offset + " " + timestampMs + " " + group).getBytes(UTF_8)));
    }

    /// Identifies a dead letter that names no group by its first position, such as `loans-dlt-2@15`.
    static DeadLetterId ofPlace(String place) {
        return new DeadLetterId(hash(place.getBytes(UTF_8)));
    }

    public static Optional<DeadLetterId> parse(String text) {
        return TEXT.matcher(text).matches()
                ? Optional.of(new DeadLetterId(HexFormat.fromHexDigitsToLong(text)))
                : Optional.empty();
    }

    /// Hashes a record's key with its tenant, because one tenant's record cannot overtake another's.
    static long keyHashOf(ConsumerRecord<byte[], byte[]> record) {
        return 31 * hash(record.key())
                + DeadLetterHeaders.text(record.headers(), DeadLetterHeaders.TENANT)
                        .hashCode();
    }

    static long hash(byte[] bytes) {
        var digest = UUID.nameUUIDFromBytes(bytes);
        return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(bits);
    }
}
