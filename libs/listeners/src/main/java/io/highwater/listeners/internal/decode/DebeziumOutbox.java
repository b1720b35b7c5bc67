package io.highwater.listeners.internal.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.listeners.internal.endpoint.RecordFormat;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.message.TokenLimit;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Removes what Debezium's outbox router and Kafka Connect's converters put around a row's headers, key and payload.
/// Each layer is optional: `{"schema": …, "payload": …}`, the router's envelope or a CloudEvent, and
/// the encoding of the
/// payload's JSON as a string.
///
/// @param isListenersField whether a listener's class reads a field of this name. An object with such a field is the
///     listener's event, although it looks like a wrapper
record DebeziumOutbox(Predicate<String> isListenersField) {
    static final String ID = "id";

    /// The name of the type column, which is also the default name of the type header.
    static final String TYPE = "type";

    /// The name of the type header or field in Debezium's manual.
    static final String EVENT_TYPE = "eventType";

    private static final String SCHEMA = "schema";
    private static final String PAYLOAD = "payload";
    private static final byte[] STRUCT_AS_TEXT = "Struct{".getBytes(UTF_8);

    /// @param isJson false if a deserializer decodes the value, which is then not unwrapped
    ConsumerRecord<byte[], byte[]> unwrap(ConsumerRecord<byte[], byte[]> record, boolean isJson) {
        if (CloudEventRecord.isCloudEvent(record) && record.headers().lastHeader(ID) == null) {
            return record; // The router always adds the id header.
        }
        var headers = new RecordHeaders();
        record.headers().forEach(header -> headers.add(header.key(), withoutConverter(header.value())));
        var value = isJson && !CloudEventRecord.isStructured(record)
                ? unwrapValue(record.value(), headers)
                : record.value();
        return RecordFormat.copy(record, withoutConverter(record.key()), value, headers);
    }

    /// Undoes `JsonConverter`, which Debezium Server also uses for headers.
    private static byte @Nullable [] withoutConverter(byte @Nullable [] bytes) {
        if (bytes == null || bytes.length == 0 || "\"{n".indexOf(bytes[0]) < 0) {
            return bytes;
        }
        var whole = parse(bytes);
        return whole.isString() || whole.isNull() || hasSchema(whole)
                ? bytesOf(contentOf(whole), whole.path(SCHEMA))
                : bytes;
    }

    /// @param headers receives the fields that the wrapper has beside the payload
    private byte @Nullable [] unwrapValue(byte @Nullable [] bytes, Headers headers) {
        if (bytes == null) {
            return null;
        }
        if (Arrays.mismatch(bytes, STRUCT_AS_TEXT) == STRUCT_AS_TEXT.length) {
            throw new UndecodableMessageException(
                    "StringConverter has written an envelope or an expanded payload as Struct{…}: use JsonConverter");
        }
        TokenLimit.require(bytes);
        var whole = parse(bytes);
        var content = contentOf(whole);
        if (isEnvelope(content, headers)) {
            content.forEachEntry((name, value) -> addIfAbsent(headers, name, value));
            return bytesOf(
                    content.path(PAYLOAD), whole.path(SCHEMA).path("fields").path(0));
        }
        if (content.has("specversion") && content.has("data") && !isListenersField.test("data")) {
            return unwrapCloudEvent(content, headers);
        }
        return content.isString() || content.isNull() || hasSchema(whole)
                ? bytesOf(content, whole.path(SCHEMA))
                : bytes;
    }

    /// The router puts the payload first, and the placed columns follow. A row without a payload may have only those.
    private boolean isEnvelope(JsonNode content, Headers headers) {
        var names = List.copyOf(content.propertyNames());
        var hasTypeHeader = headers.lastHeader(EVENT_TYPE) != null || headers.lastHeader(TYPE) != null;
        if (!hasTypeHeader && names.equals(List.of(PAYLOAD, EVENT_TYPE))) {
            return true;
        }
        var isWithoutPayload = !hasTypeHeader && names.equals(List.of(EVENT_TYPE));
        return (isWithoutPayload || (names.size() > 1 && names.indexOf(PAYLOAD) == 0))
                && names.stream().noneMatch(name -> isOfEvent(name, content));
    }

    /// A column that the router has placed may repeat a field of the payload.
    private boolean isOfEvent(String field, JsonNode content) {
        return isListenersField.test(field)
                && (field.equals(PAYLOAD) || !content.path(PAYLOAD).toString().contains(field));
    }

    /// Debezium's `CloudEventsConverter` sets no content type, and its default type is the same for all rows.
    private static byte @Nullable [] unwrapCloudEvent(JsonNode event, Headers headers) {
        addIfAbsent(headers, ID, event.path(ID));
        if (!event.path(TYPE).asString("").startsWith("io.debezium.")) {
            addIfAbsent(headers, TYPE, event.path(TYPE));
        }
        return bytesOf(contentOf(event.path("data")), event.path("data").path(SCHEMA));
    }

    private static void addIfAbsent(Headers headers, String name, JsonNode value) {
        if (!name.equals(PAYLOAD) && !value.isMissingNode() && headers.lastHeader(name) == null) {
            headers.add(name, bytesOf(value, MissingNode.getInstance()));
        }
    }

    private static JsonNode parse(byte[] bytes) {
        try {
            return Records.parse(bytes, "the record");
        } catch (UndecodableMessageException e) { // A converter other than JsonConverter has written the bytes.
            return MissingNode.getInstance();
        }
    }

    private static boolean hasSchema(JsonNode whole) {
        return whole.size() == 2 && whole.has(SCHEMA) && whole.has(PAYLOAD);
    }

    private static JsonNode contentOf(JsonNode whole) {
        return hasSchema(whole) ? whole.path(PAYLOAD) : whole;
    }

    private static byte @Nullable [] bytesOf(JsonNode content, JsonNode schema) {
        if (content.isNull() || content.isMissingNode()) {
            return null;
        }
        if (!content.isString()) {
            return Records.JSON.writeValueAsBytes(content);
        }
        return schema.path(TYPE).asString("").equals("bytes")
                ? content.binaryValue()
                : content.asString().getBytes(UTF_8);
    }
}
