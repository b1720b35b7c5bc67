package io.highwater.router.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.connect.data.Schema;

/// Parses the column `headers` as the outbox library writes it: a JSON object of strings, and of `{"base64": …}` for
/// bytes, with an array for a repeated name. An application may use a column of that name for its own data, which must
/// not prevent a row from being sent.
final class HeaderColumn {
    /// Uses the Jackson of Debezium and Kafka Connect, so that test kit and workers do not also need Spring's.
    private static final JsonMapper JSON = new JsonMapper();

    private HeaderColumn() {}

    /// Returns the headers, or empty if the outbox library cannot have written this value. Debezium also delivers
    /// `jsonb` and other types as strings, but with a named schema.
    static Optional<List<Header>> parse(String value, Schema column) {
        return column.name() != null || value.equals(column.defaultValue()) ? Optional.empty() : parse(value);
    }

    /// Returns the headers, or empty if `text` is not a JSON object or contains invalid Base64.
    static Optional<List<Header>> parse(String text) {
        try {
            if (!(JSON.readTree(text) instanceof ObjectNode object)) {
                return Optional.empty();
            }
            var headers = new ArrayList<Header>();
            for (var header : object.properties()) {
                add(headers, header.getKey(), header.getValue());
            }
            return Optional.of(headers);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void add(List<Header> headers, String name, JsonNode value) throws IOException {
        var base64 = value.path("base64");
        if (base64.isArray() || base64.isTextual()) {
            for (var each : base64.isArray() ? base64 : List.of(base64)) {
                headers.add(new RecordHeader(name, each.binaryValue()));
            }
        } else {
            headers.add(
                    new RecordHeader(name, (value.isTextual() ? value.textValue() : value.toString()).getBytes(UTF_8)));
        }
    }
}
