package io.highwater.listeners.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Keeps no value above the limit. A broker limits only the compressed size, so one poll could otherwise fill the heap.
/// Such a record gets an empty value and a header, and becomes a dead letter.
public final class LimitedBytesDeserializer implements Deserializer<byte[]> {
    public static final int MAX_BYTES = 16_000_000;

    private static final String TOO_LARGE = "highwater_too_large";

    /// Whether the record has lost its value to the limit.
    public static boolean isTooLarge(ConsumerRecord<?, ?> record) {
        return record.headers().lastHeader(TOO_LARGE) != null;
    }

    @Override
    public byte[] deserialize(String topic, byte[] data) {
        return data;
    }

    @Override
    public byte @Nullable [] deserialize(String topic, Headers headers, @Nullable ByteBuffer data) {
        if (data != null && data.remaining() > MAX_BYTES) {
            headers.add(TOO_LARGE, String.valueOf(data.remaining()).getBytes(UTF_8));
            return new byte[0];
        }
        return Utils.toNullableArray(data);
    }
}
