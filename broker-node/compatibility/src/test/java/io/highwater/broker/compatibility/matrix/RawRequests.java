package io.highwater.broker.compatibility.matrix;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.highwater.broker.compatibility.RawConnection;
import io.highwater.broker.compatibility.tool.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/// Sends requests that no tool or client would send.
///
/// `ask API [VERSION]` sends a request given as JSON with the protocol's field names; omitted fields have their
/// defaults. The answer is the complete response. `id of TOPIC` is replaced with the topic's id. `in-session` is like
/// `ask`, but all such requests share one connection.
public final class RawRequests {
    private static final ObjectMapper JSON = new ObjectMapper()
            .setVisibility(PropertyAccessor.ALL, Visibility.NONE)
            .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
            .registerModule(new SimpleModule()
                    .addDeserializer(Uuid.class, new UuidReader())
                    .addDeserializer(BaseRecords.class, new RecordsReader()));

    private static final Pattern TOPIC_ID = Pattern.compile("id of ([\\w-]+)");

    private RawRequests() {}

    static Outcome ask(Side side, List<String> arguments, String json) throws IOException {
        try (var connection = new RawConnection(side.member(1).address())) {
            return askOn(connection, arguments, json);
        }
    }

    static Outcome askOn(RawConnection connection, List<String> arguments, String json) throws IOException {
        Matcher topic = TOPIC_ID.matcher(json);
        String filled = topic.find() ? topic.replaceAll(idOf(connection, topic.group(1))) : json;
        return new Outcome(0, lines(ask(connection, arguments, filled).data().toString()), "");
    }

    private static String idOf(RawConnection connection, String topic) throws IOException {
        MetadataResponse response = connection.ask(new MetadataRequest.Builder(List.of(topic), false).build());
        return response.data().topics().find(topic).topicId().toString();
    }

    /// @param arguments the API, such as `list-offsets`, and optionally a version
    public static AbstractResponse ask(RawConnection connection, List<String> arguments, String json)
            throws IOException {
        var api = ApiKeys.valueOf(arguments.getFirst().replace('-', '_').toUpperCase(Locale.ROOT));
        short version = arguments.size() > 1 ? Short.parseShort(arguments.get(1)) : api.latestVersion();
        ApiMessage request = api.messageType.newRequest();
        JSON.readerForUpdating(request).readValue(json);
        var header = new RequestHeader(api, version, "matrix", 1);
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), request, version);
        return connection.ask(header, bytes);
    }

    /// Splits a response into a line per struct, since their order is undefined, and masks error messages.
    private static String lines(String answer) {
        return answer.replaceAll("(rrorCode=(?!0,)-?\\d+, errorMessage=)(null|'.*?'(?=, \\w+=|\\)))", "$1<why>")
                .replaceAll("acknowledgeErrorMessage=(null|'.*?'), |, buffer=java[^]]+]", "")
                .replaceAll("(?<=[\\[ ])(?=\\w+\\()", "\n")
                .replaceAll("(?m)[\\]),]+ *$", "");
    }

    /// Reads a UUID in Kafka's string format.
    private static final class UuidReader extends StdDeserializer<Uuid> {
        private static final long serialVersionUID = 1L;

        UuidReader() {
            super(Uuid.class);
        }

        @Override
        public Uuid deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return Uuid.fromString(parser.getText());
        }
    }

    /// Converts a string to a batch with one record.
    private static final class RecordsReader extends StdDeserializer<BaseRecords> {
        private static final long serialVersionUID = 1L;

        RecordsReader() {
            super(BaseRecords.class);
        }

        @Override
        public BaseRecords deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            var record = new SimpleRecord(parser.getText().getBytes(UTF_8));
            return parser.getText().equals("transactional")
                    ? MemoryRecords.withTransactionalRecords(Compression.NONE, 7_000, (short) 0, 0, record)
                    : MemoryRecords.withRecords(Compression.NONE, record);
        }
    }
}
