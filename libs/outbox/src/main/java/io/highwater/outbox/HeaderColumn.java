package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.tenant.Tenants;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Encodes and decodes the column `headers`: a JSON object of strings, and of `{"base64": …}` for bytes. The field
/// `base64` is an array for a serializer's headers, which may repeat a name or have a null value.
final class HeaderColumn {
    static final String TYPE = "ce_type";
    static final String CONTENT_TYPE = "content-type";

    /// Keeps a record with the largest payload below the broker's default size limit.
    private static final int MAX_BYTES = 32_768;

    private static final String CLASSES = "spring_json_header_types";

    private static final Set<String> SET_BY_THE_RELAY = Set.of(
            "ce_specversion",
            "ce_id",
            TYPE,
            "ce_source",
            "ce_subject",
            "ce_time",
            "ce_correlationid",
            "ce_causationid",
            CONTENT_TYPE,
            "traceparent",
            "tracestate");

    /// Separate from the application's mapper, whose settings are meant for payloads.
    private static final JsonMapper JSON = JsonMapper.shared();

    private HeaderColumn() {}

    /// Converts each application header to a `String` or a `byte[]`. As with spring-kafka's header mapper, other
    /// values are sent as JSON, and an additional header lists their classes.
    ///
    /// @throws IllegalArgumentException if a header name is reserved by the outbox
    static Map<String, Object> valuesOf(Map<String, Object> headers) {
        if (headers.isEmpty()) {
            return headers;
        }
        var values = new LinkedHashMap<String, Object>();
        var classes = JSON.createObjectNode();
        headers.forEach((name, value) -> {
            if (SET_BY_THE_RELAY.contains(name) || name.equals(CLASSES)) {
                throw reserved(name);
            }
            switch (value) {
                case MessageOptions notSent -> {}
                // If its class were listed, spring-kafka would parse this string as JSON and remove the quotes.
                case String text when text.startsWith("\"") -> values.put(name, text);
                case byte[] bytes -> values.put(name, bytes);
                default -> {
                    values.put(name, value instanceof String ? value : JSON.writeValueAsString(value));
                    classes.put(name, value.getClass().getName());
                }
            }
        });
        if (!classes.isEmpty()) {
            values.put(CLASSES, classes.toString());
        }
        return values;
    }

    /// @param values the header values: each a `String`, a `byte[]`, or a [List] of `byte[]` and nulls
    /// @return the column value, or null if there are no headers
    /// @throws IllegalArgumentException if the headers are too large, or a name is reserved by the outbox
    static @Nullable String of(Map<String, ?> values) {
        if (values.isEmpty()) {
            return null;
        }
        var column = JSON.createObjectNode();
        values.forEach((name, value) -> {
            if (SET_BY_THE_RELAY.contains(name)) {
                throw reserved(name);
            }
            if (value instanceof String text) {
                column.put(name, text);
            } else {
                column.putObject(name).set("base64", JSON.valueToTree(value));
            }
        });
        var text = column.toString();
        var size = text.getBytes(UTF_8).length;
        if (size > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the headers have %s bytes as JSON, but the outbox allows %s".formatted(size, MAX_BYTES));
        }
        return text;
    }

    /// Adds the tenant's header to a column value.
    ///
    /// @throws IllegalArgumentException if the message names another tenant
    static String withTenant(@Nullable String column, String tenant) {
        var named = column == null ? null : read(column).get(Tenants.HEADER);
        if (named != null && !new String(named, UTF_8).equals(tenant)) {
            throw new IllegalArgumentException(
                    "the header %s names another tenant than the current one: use Tenants.runAs"
                            .formatted(Tenants.HEADER));
        }
        var headers = column == null ? JSON.createObjectNode() : (ObjectNode) JSON.readTree(column);
        return headers.put(Tenants.HEADER, tenant).toString();
    }

    /// Decodes a column value into the last value of each header, omitting headers whose last value is null.
    static Map<String, byte[]> read(String column) {
        var values = new LinkedHashMap<String, byte[]>();
        JSON.readTree(column).forEachEntry((name, value) -> {
            var bytes = value.path("base64");
            var last = bytes.isArray() ? bytes.path(bytes.size() - 1) : bytes;
            if (value.isString() || last.isString()) {
                values.put(name, value.isString() ? value.stringValue().getBytes(UTF_8) : last.binaryValue());
            }
        });
        return values;
    }

    private static IllegalArgumentException reserved(String name) {
        return new IllegalArgumentException("the header %s is set by the outbox".formatted(name));
    }
}
