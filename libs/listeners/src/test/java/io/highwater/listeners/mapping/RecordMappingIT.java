package io.highwater.listeners.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.MessageType;
import io.highwater.listeners.internal.decode.MappedRoutes;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.annotation.RecordMapping;
import io.highwater.outbox.consume.annotation.RecordMapping.Preset;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.support.KafkaNull;
import org.springframework.kafka.support.converter.ByteArrayJacksonJsonMessageConverter;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.messaging.support.MessageBuilder;
import tools.jackson.databind.JsonNode;

@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class RecordMappingIT extends RecordsFixture {
    private static final String ANN = "Visit[patient=ann]";
    private static final String BOB = "Visit[patient=bob]";

    record Visit(String patient) {}

    record Event<T>(T body) {}

    static class ByHeader extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping(idHeader = "${header:event-id}")
        void on(Event<List<Visit>> event, Envelope envelope) {
            note(event.body().getFirst().patient() + " " + envelope.traceparent());
        }
    }

    @Test
    void aHeaderHasTheIdOfAGenericPayload(CapturedOutput log) {
        var ann = "{'body': [{'patient': 'ann'}]}";
        send("a", ann, "event-id", "1", "traceparent", "00-a-b-01", "ce_time", "not meant for us");
        send("a", ann, "event-id", "1");
        send("b", "{'body': [{'patient': 'diagnosis'}]}");
        send("c", "diagnosis", "event-id", "2");
        send("d", "{'body': 'diagnosis'}", "event-id", "3");
        send("e", "", "event-id", "4");
        send("f", null, "event-id", "5");
        // Ids that would collide if they were decoded as text, or truncated to the inbox column's width
        for (var id : List.of(new byte[] {-1}, new byte[] {-2}, new byte[200], new byte[201], new byte[201])) {
            var record = record("g", "{\"body\": [{\"patient\": \"eve\"}]}".getBytes(UTF_8));
            record.headers().add("event-id", id);
            send(record);
        }
        send("h", "{'body': [{'patient': 'bob'}]}", "ce_id", "1", "ce_type", "Event.v1");

        application(ByHeader.class).run(_ -> {
            awaitEffects("ann 00-a-b-01", "eve ", "eve ", "eve ", "eve ", "bob ");
            assertDeadLetters("no id in the header event-id", "diagnosis", "List", "empty", "is a tombstone");
        });
        assertThat(log).contains("no id in the header event-id").doesNotContain("diagnosis");
    }

    @MessageType("Changed.v1")
    record Changed<T>(T after) {}

    static class OfGenericEvent extends Listener {
        @KafkaListener(topics = TOPIC)
        void on(Changed<Visit> changed) {
            note(changed.after());
        }
    }

    @Test
    void aGenericCloudEventHasItsContentAndAHugeOneIsADeadLetter() {
        var settings = new HashMap<>(CLIENT);
        settings.putAll(Map.of("compression.type", "gzip", "max.request.size", 20_000_000));
        try (var compressing = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (var huge : List.of("[" + "0,".repeat(1_000_000) + "0]", " ".repeat(16_000_001))) {
                var record = record("x", huge.getBytes(UTF_8));
                record.headers().add("ce_id", new byte[] {'1'}).add("ce_type", "Changed.v1".getBytes(UTF_8));
                assertThat(compressing.send(record)).succeedsWithin(Duration.ofSeconds(30));
            }
        }
        send("a", "{'after': {'patient': 'ann'}}", "ce_id", "2", "ce_type", "Changed.v1");

        application(OfGenericEvent.class).run(_ -> {
            awaitEffects(ANN);
            assertDeadLetters("1000000 JSON tokens", "16000000 bytes");
        });
    }

    static class ByField extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping(idField = "meta.event_id")
        void on(@Payload(required = false) Visit visit, @Header(KafkaHeaders.RECEIVED_KEY) String key) {
            note(key + " " + visit);
        }
    }

    @Test
    void aFieldHasTheIdAndATombstoneNeedsNone(CapturedOutput log) {
        send("a", "{'meta': {'event_id': 12345678901234567890}, 'patient': 'ann'}");
        send("a", "{'meta': {'event_id': 12345678901234567890}, 'patient': 'ann'}");
        send("a", null);
        send("a", null);
        send("x", "{'meta': {'event_id': null}, 'patient': 'eve'}");
        send("y", "{'meta': {'event_id': {}}, 'patient': 'eve'}");
        send(null, "{'meta': {'event_id': 1}, 'patient': 'diagnosis'}");
        send("b", "{'meta': {'event_id': 12345678901234567891}, 'patient': 'bob'}");

        application(ByField.class).run(_ -> {
            awaitEffects("a " + ANN, "a null", "a null", "b " + BOB);
            assertDeadLetters("no id in the field meta.event_id", "no text or number", "Missing header");
        });
        assertThat(log).contains("Missing header").doesNotContain("diagnosis");
    }

    static class OfRecord extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(ConsumerRecord<String, Visit> record) {
            note(record.value());
        }
    }

    static class OfOptional extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(Optional<Visit> visit, ConsumerRecord<?, ?> unused) {
            note(visit.orElse(null));
        }
    }

    static class OfPoll extends Listener {
        @KafkaListener(topics = TOPIC, batch = "true")
        @RecordMapping
        void on(@Payload(required = false) List<Visit> visits) {
            visits.forEach(this::note);
        }
    }

    static class OfRecords extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(List<ConsumerRecord<String, Visit>> records) {
            records.forEach(record -> note(record.value()));
        }
    }

    @KafkaListener(topics = TOPIC)
    @RecordMapping
    static class OfHandlers extends Listener {
        @KafkaHandler
        void on(Visit visit) {
            note(visit);
        }

        @KafkaHandler
        void delete(@Payload(required = false) KafkaNull tombstone) {
            note(tombstone);
        }
    }

    abstract static class OfBase extends Listener {
        @KafkaListener(topics = TOPIC)
        void on(@Payload(required = false) Visit visit) {
            note(visit);
        }
    }

    @RecordMapping
    static class OfSubclass extends OfBase {}

    static Stream<Class<?>> formsWithTombstones() {
        return Stream.of(
                OfRecord.class, OfOptional.class, OfPoll.class, OfRecords.class, OfHandlers.class, OfSubclass.class);
    }

    @ParameterizedTest
    @MethodSource("formsWithTombstones")
    void tombstonesArriveInEachOfSpringsForms(Class<?> listener) {
        send("a", null);
        send("a", "{'patient': 'ann'}");
        send("a", null);
        send(null, "{'patient': 'bob'}");

        assertEffects(listener, "null", ANN, "null", BOB);
    }

    static class OfArray extends Listener {
        @KafkaListener(topics = TOPIC, batch = "false")
        @RecordMapping
        void on(List<Visit> visits) {
            note(visits);
        }
    }

    static class OfTree extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(JsonNode tree) {
            note(tree.size());
        }
    }

    static class OfText extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(String text) {
            note(text);
        }
    }

    abstract static class OfMessage<T> extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(Message<List<T>> message) {
            note(message.getPayload());
        }
    }

    static class OfMaps extends OfMessage<Map<String, Visit>> {}

    static Stream<Arguments> otherPayloads() {
        return Stream.of(
                Arguments.of(OfArray.class, "[{'patient': 'ann'}]", "[" + ANN + "]"),
                Arguments.of(OfTree.class, "[1, 2]", "2"),
                Arguments.of(OfText.class, "no JSON", "no JSON"),
                Arguments.of(OfMaps.class, "[{'a': {'patient': 'ann'}}]", "[{a=" + ANN + "}]"));
    }

    @ParameterizedTest
    @MethodSource("otherPayloads")
    void aPayloadMayBeOfAnyClass(Class<?> listener, String value, String effect) {
        send("a", value);

        assertEffects(listener, effect);
    }

    @Test
    void theRecordsInAnArrayNeedTheirFields() {
        send("a", "[{'name': 'ann'}]");

        application(OfArray.class).run(_ -> {
            send("b", "[]");
            awaitEffects("[]");
            assertDeadLetters("patient is missing");
        });
    }

    static class FromDebezium extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping(Preset.DEBEZIUM_OUTBOX)
        void on(@Payload(required = false) Visit visit, @Header(KafkaHeaders.RECEIVED_KEY) String key) {
            note(key + " " + visit);
        }
    }

    @Test
    void debeziumsRecordsAreReadWithAnyOfTheirWrappers() {
        var quoted = "'{\\'patient\\': \\'ann\\'}'";
        var schema = "{'schema': {'type': '%s'}, 'payload': %s}";
        var key = schema.formatted("string", "'a'").replace('\'', '"');
        send("a", "{'patient': 'ann'}", "id", "1");
        send("\"a\"", quoted, "id", "1");
        send("\"a\"", quoted, "id", "2");
        send(key, schema.formatted("string", quoted), "id", "3");
        send(key, schema.formatted("struct", "{'patient': 'ann'}"), "id", "4");
        send(key, schema.formatted("bytes", "'eyJwYXRpZW50IjoiYW5uIn0='"), "id", "5");
        send(key, schema.formatted("struct", "{'payload': " + quoted + ", 'eventType': 'Visit'}"), "id", "6");
        send(key, null, "id", "7");
        // A row without a payload is no tombstone.
        send("x", schema.formatted("string", "null"), "id", "8");
        // A payload with its own fields named eventType and payload
        send("a", "{'eventType': 'Other', 'payload': {}, 'patient': 'ann'}", "id", "9");
        // Debezium Server's headers, with the id of the first record, and with a type
        send("a", quoted, "id", schema.formatted("string", "'1'").replace('\'', '"'));
        send("a", quoted, "id", "\"10\"", "eventType", "\"Visit\"");
        // Envelopes with other columns, and Debezium's CloudEventsConverter
        send("a", "{'payload': {'patient': 'ann'}, 'aggregateid': 'a'}", "id", "11", "type", "Visit");
        send("y", "{'payload': {'patient': 'eve'}, 'type': 'Other', 'aggregateid': 'y'}", "id", "12");
        send(
                "a",
                "{'specversion': '1.0', 'id': '13', 'type': 'Visit', 'data': " + schema.formatted("string", quoted)
                        + "}");
        send("z", "Struct{payload=eve}", "id", "14");
        // The producer has moved to Highwater's outbox.
        send("b", "{'patient': 'bob'}", "ce_id", "1", "ce_type", "Visit.v1");

        var ann = "a " + ANN;
        application(FromDebezium.class).run(_ -> {
            awaitEffects(ann, ann, ann, ann, ann, ann, "a null", ann, ann, ann, ann, "b " + BOB);
            assertDeadLetters("has no data", "has the type Other", "use JsonConverter");
        });
    }

    @MessageType("Cancellation.v1")
    record Cancelled(String patient) {}

    record Cancellation(String patient) {}

    record Reminder(String patient) {}

    @KafkaListener(topics = TOPIC)
    @RecordMapping(Preset.SPRING_MODULITH)
    static class FromModulith extends Listener {
        @KafkaHandler
        void on(Visit visit) {
            note(visit);
        }

        @KafkaHandler
        void on(Cancelled cancelled) {
            note(cancelled);
        }
    }

    @Test
    void modulithsEventsAreChosenByTheNamesOfTheirClasses(CapturedOutput log) {
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel(MappedRoutes.class.getName(), LogLevel.INFO);
        Stream.of(new Visit("ann"), new Reminder("ann"), new Cancellation("ann"))
                .forEach(this::externalize);
        send("x", "{'patient': 'eve'}");
        send("y", "{'patient': 'eve'}", "ce_id", "1", "ce_type", "Cancellation.v2");
        send("b", "{'patient': 'bob'}", "ce_id", "2", "ce_type", "Visit.v1");

        application(FromModulith.class).run(_ -> {
            awaitEffects(ANN, "Cancelled[patient=ann]", BOB);
            assertDeadLetters("names no type", "major version");
        });
        assertThat(log).contains("skips the type " + Reminder.class.getName());
    }

    static class OfOneClass extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping(Preset.SPRING_MODULITH)
        void on(Visit visit) {
            note(visit);
        }
    }

    @Test
    void aMethodsUnnamedClassRefusesOtherTypes() {
        Stream.of(new Cancellation("eve"), new Visit("ann")).forEach(this::externalize);
        send("x", "{'patient': 'eve'}", "__TypeId__", "com.example.pets.Visit");
        send("y", "{'patient': 'eve'}", "ce_id", "1", "ce_type", "Visit.v2");
        send("a", "{'patient': 'ann'}", "__TypeId__", "java.util.HashMap");
        send("b", "'eyJwYXRpZW50IjoiYm9iIn0='", "__TypeId__", "[B");

        application(OfOneClass.class).run(_ -> {
            awaitEffects(ANN, ANN, BOB);
            assertDeadLetters("the listener takes Visit", "both match the class Visit", "major version");
        });
    }

    static class OfNamedClass extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(Cancelled cancelled) {
            note(cancelled.patient());
        }
    }

    @Test
    void springsTypeHeaderSkipsNothingUnlessTheListenerAsksForIt() {
        send("x", "{'patient': 'eve'}", "__TypeId__", "com.example.Visit");
        send("a", "{'patient': 'ann'}", "__TypeId__", "com.example.Cancelled");
        send("b", "{'patient': 'bob'}", "__TypeId__", "com.example.v2.Cancellation");

        application(OfNamedClass.class).run(_ -> {
            awaitEffects("ann", "bob");
            assertDeadLetters("__TypeId__ is com.example.Visit");
        });
    }

    static class OfNamedTypes extends Listener {
        @KafkaListener(topics = TOPIC)
        @RecordMapping(types = "visit-booked")
        void on(Visit visit) {
            note(visit);
        }
    }

    @Test
    void aMappingThatNamesItsTypesSkipsAllOthers() {
        send("x", "{'patient': 'eve'}", "__TypeId__", "Visit");
        send("a", "{'patient': 'ann'}", "__TypeId__", "visit-booked");
        // As spring-kafka's header mapper writes them
        send(
                "b",
                "{'patient': 'bob'}",
                "ce_id",
                "1",
                "ce_type",
                "\"visit-booked\"",
                "ce_time",
                "\"2030-01-01T00:00:00Z\"",
                "spring_json_header_types",
                "{}");

        assertEffects(OfNamedTypes.class, ANN, BOB);
    }

    /// Sends an event through the converter that Modulith sets on its `KafkaTemplate`.
    private void externalize(Object event) {
        var converted = new ByteArrayJacksonJsonMessageConverter()
                .fromMessage(MessageBuilder.withPayload(event).build(), name);
        var record = record("a", (byte[]) converted.value());
        converted.headers().forEach(record.headers()::add);
        send(record);
    }

    static class TwoIds {
        @KafkaListener(topics = TOPIC)
        @RecordMapping(idHeader = "id", idField = "id")
        void on(Visit unused) {}
    }

    static class TwoDeserializers {
        @KafkaListener(topics = TOPIC)
        @RecordMapping(deserializer = StringDeserializer.class, deserializerBean = "text")
        void on(String unused) {}
    }

    static class UnknownBean {
        @KafkaListener(topics = TOPIC)
        @RecordMapping(deserializerBean = "avro")
        void on(Visit unused) {}
    }

    static class NoPayload {
        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(Envelope unused) {}
    }

    static class UnclearList {
        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(List<Visit> unused) {}
    }

    static class OwnFactory {
        @KafkaListener(topics = TOPIC, containerFactory = "kafkaListenerContainerFactory", autoStartup = "false")
        @RecordMapping
        void on(Visit unused) {}
    }

    @KafkaListener(topics = TOPIC)
    static class OnHandler {
        @KafkaHandler
        @RecordMapping
        void on(Visit unused) {}
    }

    static class Hidden {
        long cents;
    }

    static class LosesField {
        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(Hidden unused) {}
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                Arguments.of(LosesField.class, "Hidden.cents is not read from JSON"),
                Arguments.of(TwoIds.class, "both idHeader and idField"),
                Arguments.of(TwoDeserializers.class, "both deserializer and deserializerBean"),
                Arguments.of(UnknownBean.class, "No bean named 'avro'"),
                Arguments.of(NoPayload.class, "no parameter for the payload"),
                Arguments.of(UnclearList.class, "set batch = "),
                Arguments.of(OwnFactory.class, "remove its containerFactory"),
                Arguments.of(OnHandler.class, "move it to the class"));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void aMappingThatCannotWorkStopsTheStart(Class<?> listener, String reason) {
        application(listener)
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining(listener.getSimpleName() + ".on(")
                        .hasStackTraceContaining(reason));
    }
}
