package io.highwater.listeners.internal.decode;

import io.highwater.listeners.internal.endpoint.RecordFormat;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The header in which spring-kafka's JSON serializer and converters name the payload's class, also
/// for Spring Modulith.
final class SpringTypeHeader {
    static final String NAME = "__TypeId__";

    private static final String BYTE_ARRAY = byte[].class.getName();

    private SpringTypeHeader() {}

    /// Whether a class name stands for an event, and not for a general holder of data such as a `HashMap`.
    static boolean namesEvent(String className) {
        return Stream.of(
                        "[",
                        "java.",
                        "kotlin.",
                        "tools.jackson.",
                        "com.fasterxml.jackson.",
                        "com.google.protobuf.",
                        "org.apache.avro.",
                        "org.apache.kafka.")
                .noneMatch(className::startsWith);
    }

    /// Decodes Base64. That is what a JSON serializer makes of the bytes that Modulith's converter has already made.
    static ConsumerRecord<byte[], byte[]> withoutSecondEncoding(ConsumerRecord<byte[], byte[]> record) {
        if (record.value() == null
                || Records.header(record, NAME).filter(BYTE_ARRAY::equals).isEmpty()) {
            return record;
        }
        var value = Records.parse(record.value(), "the value");
        return value.isString()
                ? RecordFormat.copy(record, record.key(), value.binaryValue(), record.headers())
                : record;
    }
}
