package io.highwater.console.kafka.record;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/// A case-sensitive search for a substring of a record.
public record Query(String text, Part part) {
    /// The part of a record to search. A header is searched as `name=value`.
    public enum Part {
        ANYWHERE,
        KEY,
        HEADER,
        VALUE
    }

    boolean matches(ConsumerRecord<byte[], byte[]> record) {
        String wanted = chars(text.getBytes(UTF_8));
        return (covers(Part.KEY) && chars(record.key()).contains(wanted))
                || (covers(Part.VALUE) && chars(record.value()).contains(wanted))
                || (covers(Part.HEADER)
                        && Stream.of(record.headers().toArray())
                                .anyMatch(header -> line(header).contains(wanted)));
    }

    private boolean covers(Part other) {
        return part == Part.ANYWHERE || part == other;
    }

    private static String line(Header header) {
        return chars(header.key().getBytes(UTF_8)) + "=" + chars(header.value());
    }

    /// Maps each byte to one character, so that binary values can be searched too.
    private static String chars(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, ISO_8859_1);
    }
}
