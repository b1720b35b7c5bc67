package io.highwater.listeners.internal.decode;

import io.highwater.kafka.deadletter.DeadLetter;
import io.highwater.listeners.internal.client.LimitedBytesDeserializer;
import io.highwater.listeners.internal.endpoint.RecordFormat;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.message.EnvelopeReader;
import io.highwater.outbox.internal.message.TokenLimit;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/// Reads the parts of a record.
final class Records {
    /// A mapper that preserves every digit of a number that is parsed and serialized again.
    static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private static final byte[] EMPTY = {};

    private Records() {}

    /// Returns the value of the last header with this name, or empty if it is absent or has no bytes.
    static Optional<byte[]> headerBytes(ConsumerRecord<?, ?> record, String name) {
        return Optional.ofNullable(record.headers().lastHeader(name))
                .map(Header::value)
                .filter(value -> value.length > 0);
    }

    static Optional<String> header(ConsumerRecord<?, ?> record, String name) {
        return EnvelopeReader.header(record, name);
    }

    static byte[] orEmpty(byte @Nullable [] bytes) {
        return Objects.requireNonNullElse(bytes, EMPTY);
    }

    /// @param what describes the bytes in an error message
    static JsonNode parse(byte[] json, String what) {
        TokenLimit.require(json);
        try {
            return JSON.readTree(json);
        } catch (JacksonException e) {
            throw new UndecodableMessageException("%s is no JSON: %s".formatted(what, e.getOriginalMessage()), e);
        }
    }

    /// Reads a record's envelope, in which a null key or value becomes empty.
    ///
    /// @param attributes the headers of a CloudEvent in binary mode
    static Envelope envelopeOf(ConsumerRecord<byte[], byte[]> record, Headers attributes) {
        return EnvelopeReader.read(
                RecordFormat.copy(record, orEmpty(record.key()), orEmpty(record.value()), attributes));
    }

    /// Rejects a record that has lost its value to a limit, and would look like a tombstone or an event without data.
    static void refuseOversized(ConsumerRecord<?, ?> record) {
        if (LimitedBytesDeserializer.isTooLarge(record)) {
            throw new UndecodableMessageException(
                    "the value exceeds the limit of %s bytes".formatted(LimitedBytesDeserializer.MAX_BYTES));
        }
        if (DeadLetter.isReference(record)) {
            throw new UndecodableMessageException(
                    "the record has no value, because it was too large for a dead letter");
        }
    }
}
