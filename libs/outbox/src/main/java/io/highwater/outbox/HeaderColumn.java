package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// The application's headers as the column `headers` has them: a JSON object of strings, and of `{"base64": …}` for
/// bytes. As with spring-kafka's header mapper, other values travel as JSON, and one header names the classes.
final class HeaderColumn {
    /// With the largest payload, a record stays below the broker's default limit.
    private static final int MAX_BYTES = 32_768;

    private static final String CLASSES = "spring_json_header_types";

    private static final Set<String> RESERVED = Set.of(
            "ce_specversion",
            "ce_id",
            "ce_type",
            "ce_source",
            "ce_subject",
            "ce_time",
            "ce_correlationid",
            "ce_causationid",
            "content-type",
            "traceparent",
            "tracestate",
            CLASSES);

    /// Not the application's, whose settings are for payloads.
    private static final JsonMapper JSON = JsonMapper.shared();

    private HeaderColumn() {}

    /// @return null without headers
    /// @throws IllegalArgumentException when they are too large, or the outbox sets one of them itself
    static @Nullable String of(Map<String, Object> headers) {
        if (headers.isEmpty()) {
            return null;
        }
        var column = JSON.createObjectNode();
        var classes = JSON.createObjectNode();
        headers.forEach((name, value) -> {
            if (RESERVED.contains(name)) {
                throw new IllegalArgumentException("the header %s is set by the outbox".formatted(name));
            }
            switch (value) {
                // With its class named, spring-kafka would take it for JSON and remove the quotes.
                case String text when text.startsWith("\"") -> column.put(name, text);
                case String text -> {
                    column.put(name, text);
                    classes.put(name, String.class.getName());
                }
                case byte[] bytes -> column.putObject(name).put("base64", bytes);
                default -> {
                    column.put(name, JSON.writeValueAsString(value));
                    classes.put(name, value.getClass().getName());
                }
            }
        });
        if (!classes.isEmpty()) {
            column.put(CLASSES, classes.toString());
        }
        var text = column.toString();
        if (text.getBytes(UTF_8).length > MAX_BYTES) {
            throw new IllegalArgumentException("the headers have more than %s bytes as JSON".formatted(MAX_BYTES));
        }
        return text;
    }
}
