package io.highwater.saga.internal.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.internal.json.JsonValues;
import java.io.StringWriter;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.JsonNode;

/// A digest that is equal for equal data, also in another JVM or with a class that has gained a field. The order of
/// maps and sets, fields that are null, and the scale of numbers do not count.
final class DataDigest {
    private static final String SET = "\0set";

    private DataDigest() {}

    static String of(Object data, SagaJson json) {
        var text = new StringWriter();
        try (var generator = new SetMarker(json.allFields.createGenerator(text))) {
            json.allFields.writeValue(generator, data);
        }
        return DigestUtils.md5DigestAsHex(
                canonical(JsonValues.parse(text.toString())).getBytes(UTF_8));
    }

    private static String canonical(JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .filter(field -> !field.getValue().isNull())
                    .sorted(Map.Entry.comparingByKey())
                    .map(field -> field.getKey().length() + ":" + field.getKey() + canonical(field.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (node.isArray()) {
            var elements = node.valueStream().map(DataDigest::canonical);
            var isSet = node.path(0).isString() && node.path(0).stringValue().equals(SET);
            return (isSet ? elements.sorted() : elements).collect(Collectors.joining(",", "[", "]"));
        }
        return node.isNumber() ? node.decimalValue().stripTrailingZeros().toString() : node.toString();
    }

    /// Begins the array of a set with a marker, because JSON does not tell a set from a list.
    private static final class SetMarker extends JsonGeneratorDelegate {
        SetMarker(JsonGenerator delegate) {
            super(delegate, false);
        }

        @Override
        public JsonGenerator writeStartArray(@Nullable Object value, int size) {
            return writeStartArray(value);
        }

        @Override
        public JsonGenerator writeStartArray(@Nullable Object value) {
            super.writeStartArray(value);
            return value instanceof Set ? writeString(SET) : this;
        }
    }
}
