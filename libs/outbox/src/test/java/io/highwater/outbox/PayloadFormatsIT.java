package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.internal.message.PayloadWriter;
import io.highwater.outbox.internal.message.TraceContext;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.scheduling.ScheduledMessageStore;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.Placement;
import io.highwater.outbox.internal.transaction.CommitCheck;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import io.highwater.outbox.schema.SetupException;
import io.highwater.testing.TestDatabase;
import java.time.Clock;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Tests the rows of messages that are not JSON with a string key, and the limits of all messages.
@SpringBootTest(classes = TestApplication.class)
class PayloadFormatsIT {
    static {
        TestDatabase.useForServices();
    }

    private static final byte[] NO_TEXT = {0, -1, -2};

    @Autowired
    private DataSource database;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private TransactionGuard guard;

    @Autowired
    private ScheduledMessageStore scheduled;

    @Autowired
    private JdbcClient jdbc;

    @MessageType("Noted.v1")
    record Noted(String text) {}

    @Test
    void bytesAreStoredInAFormThatNoOlderRelaySends() {
        assertThat(append(OutboxMessage.of("scans", "p-1", NO_TEXT)))
                .containsEntry("topic", null)
                .containsEntry("binary_topic", "scans")
                .containsEntry("message_key", "p-1")
                .containsEntry("payload", "AP/+")
                .containsEntry("type", "io.highwater.bytes")
                .containsEntry("binary_content_type", "application/octet-stream")
                .containsEntry("headers", null);
    }

    @Test
    void anEmptyValueIsNoTombstone() {
        assertThat(append(OutboxMessage.of("scans", "p-1", new byte[0])))
                .containsEntry("payload", "")
                .containsEntry("binary_content_type", "application/octet-stream");
        assertThat(append(OutboxMessage.tombstone("scans", "p-1")))
                .containsEntry("payload", "")
                .containsEntry("binary_content_type", null)
                .containsEntry("type", "io.highwater.tombstone");
    }

    @Test
    void aKeyHasOneFormHoweverItIsGiven() {
        var message = OutboxMessage.of("scans", new Noted("hello"));

        assertThat(append(message))
                .containsEntry("message_key", null)
                .containsEntry("binary_key", null)
                .containsEntry("binary_content_type", "application/json")
                .containsEntry("type", "Noted.v1");
        assertThat(append(message.withKey("pä".getBytes(UTF_8))))
                .containsEntry("message_key", "pä")
                .containsEntry("binary_key", null);
        assertThat(append(message.withKey(new byte[0]))).containsEntry("binary_key", "");
        assertThat(append(OutboxMessage.tombstone("scans", NO_TEXT)))
                .containsEntry("message_key", null)
                .containsEntry("binary_key", "AP/+");
    }

    @Test
    void theSerializerOfTheTopicGoesFirstAndThenThatOfTheClosestClass() {
        var serializers = new OutboxSerializer[] {
            OutboxSerializer.forClass(Number.class, (_, _) -> NO_TEXT, "number"),
            OutboxSerializer.forClass(Long.class, new LongSerializer(), "long"),
            OutboxSerializer.forTopics(List.of("secret"), (_, _) -> NO_TEXT, "topic")
        };

        assertThat(Stream.of(
                                OutboxMessage.of("scans", "k", 1),
                                OutboxMessage.of("scans", "k", 1L),
                                OutboxMessage.of("secret", "k", 1L),
                                OutboxMessage.of("secret", "k", new byte[1]),
                                OutboxMessage.of("secret", "k", new Noted("")),
                                OutboxMessage.tombstone("secret", "k"),
                                OutboxMessage.of("scans", "k", new Noted("")))
                        .map(message -> append(message, serializers))
                        .map(row -> row.get("type") + " " + row.get("binary_content_type")))
                .containsExactly(
                        "java.lang.Integer number",
                        "java.lang.Long long",
                        "java.lang.Long topic",
                        "io.highwater.bytes topic",
                        "Noted.v1 topic",
                        "io.highwater.tombstone null",
                        "Noted.v1 null");
    }

    @Test
    void aCopyWithATextKeyLosesTheBinaryOne() {
        var original = OutboxMessage.tombstone("scans", NO_TEXT).withType("Gone.v1");

        var copy =
                new OutboxMessage("scans", "p-2", original.payload(), null, null, null, null, null, original.headers());

        assertThat(append(copy))
                .containsEntry("message_key", "p-2")
                .containsEntry("binary_key", null)
                .containsEntry("type", "Gone.v1");
    }

    @Test
    void aSerializersNullIsATombstone() {
        var serializer = OutboxSerializer.forClass(Noted.class, (_, _) -> null, "none");

        assertThat(append(OutboxMessage.of("scans", "k", new Noted("")), serializer))
                .containsEntry("binary_content_type", null)
                .containsEntry("type", "io.highwater.tombstone");
    }

    @Test
    void twoSerializersForOneTopicAreRefused() {
        var serializer = OutboxSerializer.forTopics(List.of("scans"), new LongSerializer(), "long");

        assertThatThrownBy(() -> outboxWith(serializer, serializer))
                .isInstanceOf(SetupException.class)
                .hasMessageContaining("the topic scans");
    }

    @Test
    void aSerializerReadsAndChangesTheHeaders() {
        var serializer = changing(
                (headers, text) -> headers.add("seen", headers.lastHeader("own").value())
                        .remove("own")
                        .add("twice", NO_TEXT)
                        .add("twice", null)
                        .add("content-type", text.getBytes(UTF_8))
                        .add("ce_type", text.getBytes(UTF_8)));
        var message = OutboxMessage.of("scans", "k", "text/x").withHeader("own", new byte[] {1});

        assertThat(append(message, serializer))
                .containsEntry("headers", "{\"seen\":{\"base64\":[\"AQ==\"]},\"twice\":{\"base64\":[\"AP/+\",null]}}")
                .containsEntry("binary_content_type", "text/x")
                .containsEntry("type", "text/x");
        assertThat(append(message.withType("Own.v1").withContentType("text/own"), serializer))
                .containsEntry("binary_content_type", "text/own")
                .containsEntry("type", "Own.v1");
    }

    @Test
    void aSerializerThatFailsStoresNothingEvenIfTheTransactionGoesOn() {
        var failure = new SerializationException("the schema is incompatible");
        var outbox = outboxWith(
                OutboxSerializer.forTopics(List.of("failing-longs"), new LongSerializer(), "long"),
                changing((headers, name) -> headers.add(name, NO_TEXT)),
                OutboxSerializer.forClass(
                        Long.class,
                        (_, _) -> {
                            throw failure;
                        },
                        "long"));

        transactions.executeWithoutResult(_ -> {
            assertThatThrownBy(() -> outbox.append("failing", "k", 1L)).isSameAs(failure);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> outbox.append("failing-longs", "k", "text"))
                    .withMessageContaining("LongSerializer cannot write a java.lang.String");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> outbox.append("failing", "k", "ce_id"))
                    .withMessageContaining("ce_id is set by the outbox");
        });

        assertThat(jdbc.sql("SELECT id FROM outbox_event WHERE binary_topic LIKE 'failing%'")
                        .query()
                        .listOfRows())
                .isEmpty();
    }

    /// Confluent's client up to 7.7 throws the same exception, without a cause, for all of these errors.
    @ParameterizedTest
    @CsvSource({
        "Unauthorized; error code: 401, INFRASTRUCTURE",
        "User is denied operation Write on Subject; error code: 40301, INFRASTRUCTURE",
        "Schema being registered is incompatible with an earlier schema; error code: 409, DEFECT"
    })
    void aRefusedLoginIsAnOutageButARefusedSchemaIsNot(String answer, Failure expected) {
        var serializer = changing((_, _) -> {
            throw new InvalidConfigurationException(answer);
        });

        assertThatThrownBy(() -> append(OutboxMessage.of("scans", "k", "text"), serializer))
                .extracting(Failure::of)
                .isEqualTo(expected);
    }

    @Test
    void aTransactionKeepsTheOrderOfBothForms() {
        var outbox = outboxWith();

        transactions.executeWithoutResult(_ -> {
            outbox.append("batch", "mixed", new Noted("first"));
            outbox.append(OutboxMessage.tombstone("batch", "mixed").withHeader("why", "closed"));
            outbox.append("batch", "mixed", NO_TEXT);
        });

        assertThat(jdbc.sql("SELECT payload FROM outbox_event WHERE message_key = 'mixed' ORDER BY created_at, ctid")
                        .query(String.class)
                        .list())
                .containsExactly("{\"text\":\"first\"}", "", "AP/+");
    }

    @Test
    void theLargestValuesFit() {
        var key = new byte[768];
        var row = append(OutboxMessage.of("t".repeat(249), new byte[900_000])
                .withKey(key)
                .withSubject("😀".repeat(256))
                .withType("t".repeat(128))
                .withContentType("c".repeat(255)));

        assertThat(Base64.getDecoder().decode((String) row.get("payload"))).hasSize(900_000);
        assertThat(Base64.getDecoder().decode((String) row.get("binary_key"))).isEqualTo(key);
    }

    static Stream<Arguments> refusals() {
        var secret = new Noted("confidential");
        var message = OutboxMessage.of("scans", "k", secret);
        return Stream.of(
                arguments(
                        "payload of Noted.v1 has more than the 900000 bytes that the outbox allows",
                        OutboxMessage.of("scans", "k", new Noted("confidential" + "€".repeat(300_000)))),
                arguments(
                        "has 900001 bytes, but the outbox allows 900000",
                        OutboxMessage.of("scans", "k", new byte[900_001])),
                arguments("key has 257 characters", OutboxMessage.of("scans", "k".repeat(257), secret)),
                arguments("key has 769 bytes, but the outbox allows 768", message.withKey(new byte[769])),
                arguments("OutboxMessage.of(topic, payload)", OutboxMessage.of("scans", "", secret)),
                arguments("OutboxMessage.of(topic, payload)", OutboxMessage.of("scans", null, NO_TEXT)),
                arguments("OutboxMessage.tombstone", OutboxMessage.of("scans", "k", null)),
                arguments("topic has 250 characters", OutboxMessage.of("t".repeat(250), "k", secret)),
                arguments("topic 'a b' has other", OutboxMessage.of("a b", "k", secret)),
                arguments("topic 'a b' has other", OutboxMessage.tombstone("a b", "k")),
                arguments("type has 129 characters", message.withType("t".repeat(129))),
                arguments("type is empty", message.withType("")),
                arguments("content type has 256 characters", message.withContentType("c".repeat(256))),
                arguments("subject has 257 characters", message.withSubject("s".repeat(257))),
                arguments("correlation id has 129 characters", message.withCorrelationId("c".repeat(129))),
                arguments("causation id has 129 characters", message.withCausationId("c".repeat(129))),
                arguments("traceparent has 65 characters", message.withTraceparent("t".repeat(65))),
                arguments("headers have 40019 bytes", message.withHeader("a", new byte[30_000])));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refusals")
    void aRefusalNamesTheLimitAndTheSizeButNoContent(String reason, OutboxMessage message) {
        assertThatThrownBy(() -> append(message))
                .hasMessageContaining(reason)
                .hasMessageNotContaining("confidential")
                .hasNoCause();
    }

    @Test
    void aRefusalThatIsCaughtStillFailsTheTransaction() {
        transactions.executeWithoutResult(_ -> appendAndCatchARefusal("caught"));
        assertThatThrownBy(() -> transactions.executeWithoutResult(_ -> {
                    appendAndCatchARefusal("caught");
                    new CommitCheck(database).register();
                }))
                .hasMessageContaining("has 900001 bytes");

        assertThat(keysOf("caught")).isEmpty();
    }

    @Test
    void aRollbackToASavepointUndoesARefusal() {
        Consumer<TransactionStatus> work = transaction -> {
            var savepoint = transaction.createSavepoint();
            appendAndCatchARefusal("undone");
            transaction.rollbackToSavepoint(savepoint);
            outboxWith().append("undone", "instead", NO_TEXT);
        };

        transactions.executeWithoutResult(work);

        assertThat(keysOf("undone")).containsExactly("instead");
    }

    private void appendAndCatchARefusal(String topic) {
        var outbox = outboxWith();
        outbox.append(topic, "small", NO_TEXT);
        assertThatThrownBy(() -> outbox.append(topic, "large", new byte[900_001]))
                .isInstanceOf(DataIntegrityViolationException.class);
    }

    private List<String> keysOf(String topic) {
        return jdbc.sql("SELECT message_key FROM outbox_event WHERE binary_topic = ?")
                .param(topic)
                .query(String.class)
                .list();
    }

    /// Returns a serializer for `String` payloads that applies `change` to the headers.
    private static OutboxSerializer changing(BiConsumer<Headers, String> change) {
        var serializer = new Serializer<String>() {
            @Override
            public byte[] serialize(String topic, String text) {
                return text.getBytes(UTF_8);
            }

            @Override
            public byte[] serialize(String topic, Headers headers, String text) {
                change.accept(headers, text);
                return serialize(topic, text);
            }
        };
        return OutboxSerializer.forClass(String.class, serializer, "text/plain");
    }

    @Autowired
    private Placement placement;

    private Outbox outboxWith(OutboxSerializer... serializers) {
        return new JdbcOutbox(
                jdbc,
                Tables.DEFAULT,
                scheduled,
                guard,
                placement,
                new PayloadWriter(JsonMapper.shared()),
                Arrays.asList(serializers),
                TraceContext.NONE,
                "/formats",
                Clock.systemUTC());
    }

    private Map<String, Object> append(OutboxMessage message, OutboxSerializer... serializers) {
        UUID id = transactions.execute(_ -> outboxWith(serializers).append(message));
        return jdbc.sql("SELECT * FROM outbox_event WHERE id = ?")
                .param(id)
                .query()
                .singleRow();
    }
}
