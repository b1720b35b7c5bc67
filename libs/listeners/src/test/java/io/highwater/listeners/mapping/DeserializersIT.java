package io.highwater.listeners.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.highwater.outbox.consume.annotation.RecordMapping;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.kafka.support.serializer.JacksonJsonDeserializer;

@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class DeserializersIT extends RecordsFixture {
    /// A pseudo status code for which the registry closes the connection without a response.
    private static final int NO_ANSWER = 0;

    record Visit(String eventId) {}

    record Cancellation(String eventId) {}

    /// Imitates the exception class of schema registry clients.
    static class RestClientException extends Exception {
        private final int status;

        RestClientException(int status) {
            super("the registry has answered " + status);
            this.status = status;
        }

        int getStatus() {
            return status;
        }
    }

    /// A deserializer that treats each value as a schema id, and looks it up every time.
    static class RegistryDeserializer implements Deserializer<Object> {
        private final HttpClient http = HttpClient.newHttpClient();
        private URI registry;

        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {
            registry = URI.create((String) settings.get("schema.registry.url"));
        }

        @Override
        public Object deserialize(String topic, byte[] value) {
            var id = new String(value, UTF_8);
            try {
                var request = HttpRequest.newBuilder(registry.resolve(id)).build();
                var status = http.send(request, BodyHandlers.discarding()).statusCode();
                if (status != 200) {
                    throw new RestClientException(status);
                }
            } catch (IOException | InterruptedException | RestClientException e) {
                throw new SerializationException("no schema", e);
            }
            return switch (id) {
                case "other-schema" -> new Cancellation("diagnosis");
                case "broken" -> throw new SerializationException("cannot read", new IOException("diagnosis"));
                case "long" -> new long[Integer.MAX_VALUE];
                case "nothing" -> null;
                default -> new Visit(id);
            };
        }

        @Override
        public void close() {
            http.close();
        }
    }

    static class WithRegistry extends Listener {
        @KafkaListener(topics = TOPIC, properties = "schema.registry.url=${registry}")
        @RecordMapping(deserializer = RegistryDeserializer.class, idField = "event_id")
        void on(ConsumerRecord<String, Visit> record) {
            note(record.value().eventId());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {NO_ANSWER, 503, 401})
    void aRegistryThatIsDownIsWaitedForAndOtherFailuresAreDeadLetters(int outage, CapturedOutput log) throws Exception {
        var status = new AtomicInteger(outage);
        var registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", exchange -> {
            try (exchange) {
                var answer = status.get();
                var isUnknown =
                        answer == 200 && exchange.getRequestURI().getPath().equals("/unknown");
                if (answer != NO_ANSWER) {
                    exchange.sendResponseHeaders(isUnknown ? 404 : answer, -1);
                }
            }
        });
        registry.start();
        for (var value : new String[] {"1", "1", "unknown", "other-schema", "broken", "long", "nothing", "2"}) {
            send(value, value);
        }

        try (AutoCloseable _ = () -> registry.stop(0)) {
            application(WithRegistry.class)
                    .withPropertyValues(
                            "registry=http://localhost:%s/"
                                    .formatted(registry.getAddress().getPort()),
                            "highwater.listener.concurrent-keys=" + (outage == 503 ? 4 : 1))
                    .run(context -> {
                        var health = context.getBean("listenersHealthIndicator", HealthIndicator.class);
                        awaitThat(() -> assertThat(health.health().toString())
                                .contains("WAITING", "RegistryDeserializer failed"));
                        assertDeadLetters();
                        status.set(200);

                        assertThat(deadLetters(5))
                                .extracting(letter -> new String(letter.value(), UTF_8))
                                .containsExactlyInAnyOrder("unknown", "other-schema", "broken", "long", "nothing");
                        awaitThat(() -> assertThat(effects.committed()).containsExactlyInAnyOrder("1", "2"));
                    });
        }
        assertThat(log).contains("has made a " + Cancellation.class.getName()).doesNotContain("diagnosis");
    }

    @KafkaListener(topics = TOPIC, filter = "filter")
    @RecordMapping(deserializerBean = "json")
    static class WithBean extends Listener {
        @KafkaHandler
        void on(Visit visit) {
            note(visit);
        }

        @KafkaHandler
        void on(Cancellation cancellation) {
            note(cancellation);
        }
    }

    static class WithoutSecond implements RecordFilterStrategy<String, Object> {
        @Override
        public boolean filter(ConsumerRecord<String, Object> record) {
            return record.value().equals(new Visit("2"));
        }
    }

    /// Spring's deserializer removes the type header, which it needs again after the filter.
    @Test
    void theClassThatABeanMakesChoosesTheHandler() {
        send("a", "{'eventId': '1'}", "__TypeId__", Visit.class.getName());
        send("a", "{'eventId': '2'}", "__TypeId__", Visit.class.getName());
        send("a", "{'eventId': '3'}", "__TypeId__", Cancellation.class.getName());

        application(WithBean.class)
                .withBean("filter", WithoutSecond.class)
                .withBean("json", Deserializer.class, () -> new JacksonJsonDeserializer<>().trustedPackages("*"))
                .run(_ -> awaitEffects("Visit[eventId=1]", "Cancellation[eventId=3]"));
    }
}
