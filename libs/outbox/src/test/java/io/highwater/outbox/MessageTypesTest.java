package io.highwater.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageTypesTest {
    @ParameterizedTest
    @CsvSource({
        "OrderPlaced.v1, OrderPlaced",
        "OrderPlaced.v12.1, OrderPlaced",
        "OrderPlaced.v2beta1, OrderPlaced",
        "OrderPlaced, OrderPlaced",
        "org.example.visit.booked, org.example.visit.booked",
        "org.example.visit.booked.v2, org.example.visit.booked",
        "org.example.order.voided, org.example.order.voided",
        "engine.v8.built.v1, engine.v8.built",
        "OrderPlaced.v2-draft, OrderPlaced",
        "org.example.order.v1.placed, org.example.order.placed"
    })
    void onlyASegmentWithANumberIsAVersion(String type, String name) {
        assertThat(MessageTypes.nameOf(type)).isEqualTo(name);
    }
}
