package io.highwater.listeners.internal.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.listeners.internal.endpoint.RecordFormat;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Removes the wrappers that Debezium's outbox router and Kafka Connect's `JsonConverter` put around a row's key and
/// payload. Each layer is optional: `{"schema": …, "payload": …}`, `{"payload": …, "eventType": …}`, and the encoding
/// of the payload's JSON as a string.
final class DebeziumOutbox {
    static final String ID = "id";

    /// The name of the type column, which is also the default name of the type header.
    static final String TYPE = "type";

    /// The name of the type header or field in Debezium's manual.
    static final String EVENT_TYPE = "eventType";

    private static final String SCHEMA = "schema";
    private static final String PAYLOAD = "payload";

    private DebeziumOutbox() {}

    /// @param isJson false if a deserializer decodes the value, which is then not unwrapped
    static ConsumerRecord<byte[], byte[]> unwrap(ConsumerRecord<byte[], byte[]> record, boolean isJson) {
        if (CloudEventRecord.isCloudEvent(record) && record.headers().lastHeader(ID) == null) {
            return record; // The router always adds the id header.
        }
        var headers = new RecordHeaders(record.headers().toArray());
        var value = isJson ? unwrap(record.value(), headers) : record.value();
        return RecordFormat.copy(record, unwrap(record.key(), headers), value, headers);
    }

    /// @param headers receives the event type, if the wrapper contains it next to the payload
    private static byte @Nullable [] unwrap(byte @Nullable [] bytes, Headers headers) {
        try {
            var whole = Records.JSON.readTree(Records.orEmpty(bytes));
            var content = whole.size() == 2 && whole.has(SCHEMA) && whole.has(PAYLOAD) ? whole.path(PAYLOAD) : whole;
            if (content.isString()
                    && whole.path(SCHEMA).path("type").asString("").equals("bytes")) {
                return content.binaryValue();
            }
            if (isTypeBesidePayload(content)
                    && headers.lastHeader(EVENT_TYPE) == null
                    && headers.lastHeader(TYPE) == null) {
                headers.add(EVENT_TYPE, content.path(EVENT_TYPE).asString().getBytes(UTF_8));
                return bytesOf(content.path(PAYLOAD));
            }
            return content.isString() || content.isNull() || !content.equals(whole) ? bytesOf(content) : bytes;
        } catch (JacksonException e) { // A converter other than JsonConverter has written the bytes.
            return bytes;
        }
    }

    /// Whether the object has only payload and type. With more fields, it is probably the producer's own envelope.
    private static boolean isTypeBesidePayload(JsonNode content) {
        return content.size() == 2
                && content.has(PAYLOAD)
                && content.path(EVENT_TYPE).isString();
    }

    private static byte @Nullable [] bytesOf(JsonNode content) {
        if (content.isNull()) {
            return null;
        }
        return content.isString() ? content.asString().getBytes(UTF_8) : Records.JSON.writeValueAsBytes(content);
    }
}
