package io.highwater.router;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.router.internal.MalformedRowException;
import io.highwater.router.internal.OutboxRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutboxRouterTest {
    private static final byte[] BYTES = {0, -1, -2};

    private final OutboxRouter router = new OutboxRouter();
    private final Map<String, String> row = new HashMap<>(Map.of(
            "id", "m-1",
            "type", "Scan.v1",
            "source", "/tracking",
            "subject", "",
            "created_at", "2026-11-23T10:15:30.123456Z",
            "payload", "AP/+",
            "binary_topic", "scans",
            "binary_content_type", "application/avro"));

    @Test
    void aBinaryRowBecomesItsBytes() {
        router.configure(Map.of("topic.prefix", "copy-"));
        row.put("binary_key", "AP\n/+");

        var record = route("c");

        assertThat(record.topic()).isEqualTo("copy-scans");
        assertThat(record.key()).isEqualTo(BYTES);
        assertThat(record.value()).isEqualTo(BYTES);
        assertThat(record.sourceOffset()).isEqualTo(Map.of("lsn", 1L));
        assertThat(headersOf(record))
                .containsExactly(
                        "ce_specversion=1.0",
                        "ce_id=m-1",
                        "ce_type=Scan.v1",
                        "ce_source=/tracking",
                        "ce_time=2026-11-23T10:15:30.123456Z",
                        "content-type=application/avro");
    }

    @Test
    void onlyARowWithoutAContentTypeIsATombstone() {
        row.put("payload", "");
        assertThat(route("r").value()).isEqualTo(new byte[0]);

        row.remove("binary_content_type");
        assertThat(route("r").value()).isNull();
    }

    @Test
    void anEmptySourceOrPayloadDoesNotStopTheConnector() {
        row.putAll(Map.of("topic", "scans", "message_key", "p-1", "source", "", "payload", ""));

        assertThat(route("c").value()).isEqualTo(new byte[0]);
    }

    @Test
    void aColumnsDefaultIsNoKey() {
        assertThat(route("c").key()).isNull();
    }

    @Test
    void ownHeadersMayRepeatAndLackAValue() {
        row.put("headers", """
            {"set-at": "now", "twice": {"base64": ["YQ==", null]}, "ce_id": "other"}\
            """);

        assertThat(headersOf(route("c")))
                .endsWith("set-at=now", "twice=a", "twice")
                .doesNotContain("ce_id=other");
    }

    @ParameterizedTest
    @CsvSource({
        "payload, confidential!, column payload is no Base64",
        "payload, , column payload is missing",
        "binary_key, confidential!, column binary_key is no Base64",
        "binary_content_type, , needs the column binary_content_type",
        "binary_topic, __consumer_offsets, not a topic",
        "binary_topic, , column topic is missing"
    })
    void aMalformedRowStopsTheConnector(String column, String value, String reason) {
        row.put(column, value);

        assertThatThrownBy(() -> route("c"))
                .isInstanceOf(DataException.class)
                .hasMessageContainingAll("m-1", reason)
                .hasMessageNotContaining("confidential");
    }

    @Test
    void aRowGivesItsColumnsBack() throws MalformedRowException {
        row.remove("subject");
        row.put("binary_key", "");

        assertThat(OutboxRow.of(row).columns()).isEqualTo(row);
    }

    @Test
    void otherChangesAreDroppedAndHeartbeatsPass() {
        var heartbeat =
                SchemaBuilder.struct().field("ts_ms", Schema.INT64_SCHEMA).build();

        assertThat(route("u")).isNull();
        assertThat(router.apply(event(null, null))).isNull();
        assertThat(router.apply(event(heartbeat, new Struct(heartbeat).put("ts_ms", 1L)))
                        .value())
                .isEqualTo("Struct{ts_ms=1}".getBytes(UTF_8));
    }

    private SourceRecord route(String op) {
        var table = SchemaBuilder.struct()
                .field(
                        "message_key",
                        SchemaBuilder.string()
                                .optional()
                                .defaultValue("default")
                                .build());
        row.keySet().stream()
                .filter(name -> table.field(name) == null)
                .forEach(name -> table.field(name, Schema.OPTIONAL_STRING_SCHEMA));
        var after = new Struct(table.build());
        row.forEach(after::put);
        var change = SchemaBuilder.struct()
                .field("op", Schema.STRING_SCHEMA)
                .field("after", after.schema())
                .build();
        return router.apply(event(change, new Struct(change).put("op", op).put("after", after)));
    }

    private static SourceRecord event(Schema schema, Object value) {
        return new SourceRecord(Map.of("server", "tracking"), Map.of("lsn", 1L), "changes", schema, value);
    }

    private static List<String> headersOf(SourceRecord record) {
        var headers = new ArrayList<String>();
        record.headers()
                .forEach(header -> headers.add(
                        header.key() + (header.value() instanceof byte[] bytes ? "=" + new String(bytes, UTF_8) : "")));
        return headers;
    }
}
