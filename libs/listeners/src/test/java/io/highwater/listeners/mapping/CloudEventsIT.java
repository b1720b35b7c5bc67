package io.highwater.listeners.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxSerializer;
import io.highwater.outbox.consume.EveryDelivery;
import io.highwater.outbox.consume.annotation.RecordMapping;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Payload;

/// Tests the CloudEvents that a typed listener reads without any configuration.
@ExtendWith(OutputCaptureExtension.class)
class CloudEventsIT extends RecordsFixture {
    private static final String[] STRUCTURED = {"content-type", "Application/CloudEvents+JSON; charset=UTF-8"};

    @MessageType("Paid.v1")
    record Paid(BigDecimal amount) {}

    @MessageType("Closed.v1")
    record Closed() {}

    @KafkaListener(topics = TOPIC)
    static class Till extends Listener {
        @KafkaHandler
        void on(Paid paid, Envelope envelope, @Header(name = KafkaHeaders.RECEIVED_KEY, required = false) String key) {
            note("%s %s %s %s".formatted(envelope.id(), envelope.subject(), key, paid.amount()));
        }

        @KafkaHandler
        void on(Closed closed) {
            note(closed);
        }
    }

    @Test
    void bothModesAreReadAlsoWithoutKeyOrData(CapturedOutput log) {
        var digits = "0.1234567890123456789000";
        var event = "{'specversion': '1.0', 'source': '/till', 'subject': 'bill', ";
        var base64 = Base64.getEncoder().encodeToString("{\"amount\": 2}".getBytes(UTF_8));
        send("a", event + "'id': '1', 'type': 'Paid.v1', 'data': {'amount': " + digits + "}}", STRUCTURED);
        send("a", "{'amount': 1}", "ce_id", "1", "ce_type", "Paid.v1", "ce_source", "/till");
        send(null, event + "'id': '2', 'type': 'Paid.v1', 'data_base64': '" + base64 + "'}", STRUCTURED);
        send(null, null, "ce_id", "3", "ce_type", "Closed.v1");
        send(null, event + "'id': '4', 'type': 'Closed.v1'}", STRUCTURED);
        send("a", "{'type': 'cash', 'amount': 8}", "ce_id", "8", "ce_type", "Paid.v1", STRUCTURED[0], STRUCTURED[1]);
        // Malformed events of other types
        send(null, null, "ce_type", "Opened.v1", "ce_time", "yesterday");
        send(null, "{'type': 'Opened.v1', 'data_base64': '?'}", STRUCTURED);
        // Dead letters
        send("b", null, "ce_id", "5", "ce_type", "Paid.v1");
        send("c", "{'type': 'Paid.v1'}", STRUCTURED);
        send("d", "diagnosis", STRUCTURED);
        send("e", event + "'id': '6', 'type': 'Paid.v1', 'data': {'amount': 'diagnosis'}}", STRUCTURED);
        send("f", "[]", "content-type", "application/cloudevents-batch+json");
        send("g", "{'amount': 1}");
        send("h", null);
        send("i", null, "ce_id", "9", "ce_type", "io.highwater.tombstone");
        send("j", "bytes", "ce_id", "10", "ce_type", "Opened.v1", STRUCTURED[0], STRUCTURED[1]); // skipped
        send(null, "{'amount': 7}", "ce_id", "7", "ce_type", "Paid.v1");

        application(Till.class).run(_ -> {
            awaitEffects("1 bill a " + digits, "2 bill null 2", "Closed[]", "Closed[]", "8  a 8", "7  null 7");
            assertDeadLetters(
                    "Paid.v1 has no data",
                    "the CloudEvent has no id",
                    "the CloudEvent is no JSON",
                    "BigDecimal",
                    "cloudevents-batch+json is not supported",
                    "ce_id is missing",
                    "ce_id is missing",
                    "the record is a tombstone");
        });
        assertThat(log).contains("moved a message").doesNotContain("diagnosis");
    }

    static class OptionalPayload extends Listener {
        @KafkaListener(topics = TOPIC)
        void on(@Payload(required = false) Paid paid, @Header(name = "ce_region", required = false) String region) {
            note(paid + " " + region);
        }
    }

    @Test
    @Tag("full")
    void aHandlerCanAskForEventsWithoutDataAndForExtensions() {
        send(null, null, "ce_id", "1", "ce_type", "Paid.v1", "highwater_redrives", "1");
        send("b", null, "ce_id", "2", "ce_type", "Paid.v1");
        send("c", "{'id': '3', 'type': 'Paid.v1', 'region': 'north', 'data': {'amount': 3}}", STRUCTURED);

        application(OptionalPayload.class).run(_ -> {
            awaitEffects("null null", "Paid[amount=3] north");
            assertDeadLetters("too large");
        });
    }

    @RecordMapping(idField = "amount")
    static class MappedOptionalPayload extends OptionalPayload {}

    @ParameterizedTest
    @ValueSource(classes = {OptionalPayload.class, MappedOptionalPayload.class})
    @Tag("full")
    void aTombstoneOfAnOutboxArrivesOnceAndAnEmptyValueIsNone(Class<?> listener) {
        send("a", null, "ce_id", "1", "ce_type", "io.highwater.tombstone");
        send("a", null, "ce_id", "1", "ce_type", "io.highwater.tombstone");
        send("b", "", "ce_id", "2", "ce_type", "Paid.v1");
        send("c", "{'amount': 3}", "ce_id", "3", "ce_type", "Paid.v1");

        application(listener).run(_ -> {
            awaitEffects("null null", "Paid[amount=3] null");
            assertDeadLetters("Paid.v1 has no data");
        });
    }

    @EveryDelivery
    static class Mirror extends Listener {
        @KafkaListener(topics = TOPIC)
        void on(@Payload(required = false) Paid paid) {
            note(paid);
        }
    }

    @Test
    @Tag("full")
    void aMirrorEndsWithTheTombstoneWhenACompactedRowIsSentAgain() {
        send("a", null, "ce_id", "2", "ce_type", "io.highwater.tombstone");
        send("a", "{'amount': 1}", "ce_id", "1", "ce_type", "Paid.v1");
        send("a", null, "ce_id", "2", "ce_type", "io.highwater.tombstone");

        assertEffects(Mirror.class, "null", "Paid[amount=1]", "null");
    }

    @KafkaListener(topics = TOPIC)
    static class TillWithDefault extends Listener {
        @KafkaHandler
        void on(Closed closed) {
            note(closed);
        }

        @KafkaHandler(isDefault = true)
        void other(String text) {
            note("other: " + text);
        }
    }

    @Test
    @Tag("full")
    void aDefaultHandlerDoesNotTakeATombstoneForAnEmptyValue() {
        send("a", null, "ce_id", "1", "ce_type", "io.highwater.tombstone");
        send("b", "text", "ce_id", "2", "ce_type", "Opened.v1");

        application(TillWithDefault.class).run(_ -> {
            awaitEffects("other: text");
            assertDeadLetters("the record is a tombstone");
        });
    }

    @Test
    @Tag("full")
    void anEventWithNeitherKeyNorDataCanBeRedriven() {
        send(null, null, "ce_id", "1", "ce_type", "Paid.v1");
        application(Till.class).run(_ -> {
            send("a", null, "ce_id", "2", "ce_type", "Closed.v1");
            awaitEffects("Closed[]");
        });

        application(OptionalPayload.class).run(_ -> {
            deadLetters(1);
            redrive();
            awaitEffects("Closed[]", "null null");
        });
    }

    static class Publishing extends Listener {
        @Autowired
        private Outbox outbox;

        @KafkaListener(topics = TOPIC)
        void on(Closed closed) {
            outbox.append("tills", "a", closed);
            note(closed);
        }
    }

    @Test
    @Tag("full")
    void aHandlerWaitsForTheSchemaRegistryOfItsOutbox() {
        var calls = new AtomicInteger();
        Serializer<Closed> serializer = (_, _) -> {
            if (calls.incrementAndGet() <= 3) {
                throw new SerializationException("Error registering schema", new ConnectException("refused"));
            }
            return new byte[1];
        };
        send("a", "{}", "ce_id", "1", "ce_type", "Closed.v1");

        application(Publishing.class)
                .withBean(OutboxSerializer.class, () -> OutboxSerializer.forClass(Closed.class, serializer, "a/b"))
                .run(_ -> awaitEffects("Closed[]"));
    }

    static class Doubling implements RecordInterceptor<Object, Object> {
        @Override
        public ConsumerRecord<Object, Object> intercept(
                ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
            var doubled = new Paid(((Paid) record.value()).amount().multiply(BigDecimal.TWO));
            var changed = new ConsumerRecord<Object, Object>(
                    record.topic(), record.partition(), record.offset(), record.key(), doubled);
            record.headers().forEach(changed.headers()::add);
            return changed;
        }
    }

    @Test
    @Tag("full")
    void anInterceptorCanReplaceTheDataOfAStructuredEvent() {
        send("a", "{'id': '1', 'type': 'Paid.v1', 'data': {'amount': 3}}", STRUCTURED);

        application(OptionalPayload.class, Doubling.class)
                .withPropertyValues("spring.kafka.consumer.value-deserializer="
                        + "org.springframework.kafka.support.serializer.JacksonJsonDeserializer")
                .run(_ -> awaitEffects("Paid[amount=6] null"));
    }
}
