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

/// The column `headers`, as the outbox library writes it: a JSON object of strings, and of `{"base64": …}` for bytes,
/// with an array for the values of one name. An application may have a column of that name for its own data, which must
/// not keep a row from being sent.
final class HeaderColumn {
    /// The Jackson of Debezium and Kafka Connect, so that neither the test kit nor a worker needs Spring's too.
    private static final JsonMapper JSON = new JsonMapper();

    private HeaderColumn() {}

    /// Empty if the library cannot have written this value. Debezium hands over `jsonb` and other types as
    /// strings too, but with a schema that has a name.
    static Optional<List<Header>> parse(String value, Schema column) {
        return column.name() != null || value.equals(column.defaultValue()) ? Optional.empty() : parse(value);
    }

    /// Empty if the text is no JSON object, or has invalid Base64.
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
