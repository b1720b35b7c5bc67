package io.highwater.examples.bestsellers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderShipped;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// JSON serdes for the topology's records.
final class Json {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    /// Serde for `OrderPlaced` and `OrderShipped`. Other event types are deserialized as null.
    static final Serde<OrderEvent> ORDER_EVENTS =
            Serdes.serdeFrom((_, event) -> MAPPER.writeValueAsBytes(event), new ByType());

    private Json() {}

    static <T> Serde<T> of(Class<T> type) {
        return Serdes.serdeFrom(
                (_, value) -> MAPPER.writeValueAsBytes(value), (_, json) -> MAPPER.readValue(json, type));
    }

    /// Selects the event class by the header `ce_type`, which the DSL's operators cannot access.
    private static final class ByType implements Deserializer<OrderEvent> {
        @Override
        public @Nullable OrderEvent deserialize(String topic, Headers headers, byte[] json) {
            var type = headers.lastHeader("ce_type");
            return switch (type == null ? "" : new String(type.value(), UTF_8)) {
                case "OrderPlaced.v1" -> MAPPER.readValue(json, OrderPlaced.class);
                case "OrderShipped.v1" -> MAPPER.readValue(json, OrderShipped.class);
                default -> null;
            };
        }

        @Override
        public OrderEvent deserialize(String topic, byte[] json) {
            throw new UnsupportedOperationException("an event cannot be read without its headers");
        }
    }
}
