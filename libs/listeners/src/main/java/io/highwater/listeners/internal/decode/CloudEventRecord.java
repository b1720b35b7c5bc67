package io.highwater.listeners.internal.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.listeners.internal.endpoint.RecordFormat;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.row.Row;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// A record, interpreted by the Kafka binding of CloudEvents in either content mode.
///
/// @param structured the parsed value in structured mode; null in binary mode
record CloudEventRecord(
        ConsumerRecord<byte[], byte[]> record, @Nullable JsonNode structured) {
    static final String ID = "ce_id";
    static final String TYPE = "ce_type";
    static final String SOURCE = "ce_source";
    static final String TRACEPARENT = "traceparent";

    private static final String CONTENT_TYPE = "content-type";
    private static final String JSON_FORMAT = "application/cloudevents+json";
    private static final Set<String> DATA = Set.of("data", "data_base64");

    /// Attributes whose headers have no `ce_` prefix, because tracers expect the plain names.
    private static final Set<String> TRACE_CONTEXT = Set.of(TRACEPARENT, "tracestate");

    /// @throws UndecodableMessageException if the record is in structured mode, and its value cannot be read
    static CloudEventRecord of(ConsumerRecord<byte[], byte[]> record) {
        var mediaType = mediaTypeOf(record);
        if (mediaType.equals(JSON_FORMAT) && record.value() != null) {
            Records.refuseOversized(record);
            return new CloudEventRecord(record, structuredOf(record));
        }
        if (mediaType.startsWith("application/cloudevents") && record.value() != null && !hasAttributes(record)) {
            throw new UndecodableMessageException(
                    "%s is not supported, only %s and binary mode".formatted(mediaType, JSON_FORMAT));
        }
        return new CloudEventRecord(record, null);
    }

    /// Parses a structured event. Returns null for a record in binary mode with the wrong content type.
    private static @Nullable JsonNode structuredOf(ConsumerRecord<byte[], byte[]> record) {
        try {
            var value = Records.parse(record.value(), "the CloudEvent");
            return hasAttributes(record) && !value.has("specversion") ? null : value;
        } catch (UndecodableMessageException e) {
            if (hasAttributes(record)) {
                return null;
            }
            throw e;
        }
    }

    /// Whether the record is an outbox's tombstone, whose type corresponds to no message class.
    static boolean isTombstone(ConsumerRecord<?, ?> record) {
        return record.value() == null
                && Records.header(record, TYPE)
                        .filter(Row.TOMBSTONE_TYPE::equals)
                        .isPresent();
    }

    /// Whether the record's headers identify it as a CloudEvent. The value is not parsed.
    static boolean isCloudEvent(ConsumerRecord<?, ?> record) {
        return hasAttributes(record) || isStructured(record);
    }

    static boolean isStructured(ConsumerRecord<?, ?> record) {
        return record.value() != null && mediaTypeOf(record).equals(JSON_FORMAT);
    }

    private static boolean hasAttributes(ConsumerRecord<?, ?> record) {
        return Records.headerBytes(record, ID).isPresent()
                && Records.headerBytes(record, TYPE).isPresent();
    }

    private static String mediaTypeOf(ConsumerRecord<?, ?> record) {
        return Records.header(record, CONTENT_TYPE)
                .map(CloudEventRecord::withoutParameters)
                .orElse("");
    }

    private static String withoutParameters(String contentType) {
        return contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    Optional<String> type() {
        return structured == null ? Records.header(record, TYPE) : attribute(structured, "type");
    }

    /// Returns the event in binary mode, keeping the record's other headers.
    ConsumerRecord<byte[], byte[]> inBinaryMode() {
        if (structured == null) {
            return record;
        }
        for (var name : new String[] {"id", "type"}) {
            if (attribute(structured, name).isEmpty()) {
                throw new UndecodableMessageException("the CloudEvent has no " + name);
            }
        }
        var headers = new RecordHeaders(record.headers().toArray());
        headers.remove(CONTENT_TYPE);
        for (var name : structured.propertyNames()) {
            if (!DATA.contains(name)) {
                attribute(structured, name).ifPresent(value -> headers.add(headerOf(name), value.getBytes(UTF_8)));
            }
        }
        return RecordFormat.copy(record, record.key(), dataOf(structured), headers);
    }

    private static String headerOf(String attribute) {
        if (attribute.equals("datacontenttype")) {
            return CONTENT_TYPE;
        }
        return TRACE_CONTEXT.contains(attribute) ? attribute : "ce_" + attribute;
    }

    private static Optional<String> attribute(JsonNode event, String name) {
        return Optional.of(event.path(name))
                .filter(value -> value.isValueNode() && !value.isNull())
                .map(JsonNode::asString)
                .filter(value -> !value.isEmpty());
    }

    private static byte @Nullable [] dataOf(JsonNode event) {
        try {
            if (event.hasNonNull("data_base64")) {
                return event.path("data_base64").binaryValue();
            }
        } catch (JacksonException e) {
            throw new UndecodableMessageException("data_base64 of the CloudEvent is no Base64", e);
        }
        if (!event.hasNonNull("data")) {
            return null;
        }
        var data = event.path("data");
        var isJson = attribute(event, "datacontenttype")
                .map(CloudEventRecord::withoutParameters)
                .map(type -> type.endsWith("/json") || type.endsWith("+json"))
                .orElse(true);
        return data.isString() && !isJson ? data.asString().getBytes(UTF_8) : Records.JSON.writeValueAsBytes(data);
    }
}
