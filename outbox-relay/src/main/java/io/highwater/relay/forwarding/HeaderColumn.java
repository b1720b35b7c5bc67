package io.highwater.relay.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;

/// The column `headers`, as the outbox library writes it: a JSON object of strings, and of `{"base64": …}` for bytes.
/// An application may have a column of that name for its own data, which must not keep a row from being sent.
final class HeaderColumn {
    /// Debezium's Jackson, so that the test kit need not carry Spring's too.
    private static final JsonMapper JSON = new JsonMapper();

    private HeaderColumn() {}

    /// Empty if the library cannot have written this value. Debezium hands over `jsonb` and other types as
    /// strings too, but with a schema that has a name.
    static Optional<Map<String, byte[]>> parse(String value, Schema column) {
        return column.name() != null || value.equals(column.defaultValue()) ? Optional.empty() : parse(value);
    }

    /// Empty if the text is no JSON object, or has invalid Base64.
    static Optional<Map<String, byte[]>> parse(String text) {
        try {
            if (!(JSON.readTree(text) instanceof ObjectNode object)) {
                return Optional.empty();
            }
            var headers = new LinkedHashMap<String, byte[]>();
            for (var header : object.properties()) {
                headers.put(header.getKey(), bytesOf(header.getValue()));
            }
            return Optional.of(headers);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static byte[] bytesOf(JsonNode value) throws IOException {
        if (value.path("base64").isTextual()) {
            return value.get("base64").binaryValue();
        }
        return (value.isTextual() ? value.textValue() : value.toString()).getBytes(UTF_8);
    }
}
