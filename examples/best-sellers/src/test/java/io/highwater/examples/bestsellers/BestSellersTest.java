package io.highwater.examples.bestsellers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.examples.bestsellers.BestSellers.Sales;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.TestOutputTopic;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// Tests the topology without a broker. The driver processes each record synchronously, with the test's timestamp.
class BestSellersTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final TopologyTestDriver driver;
    private final TestInputTopic<String, String> events;
    private final TestOutputTopic<String, Sales> sales;
    private long lastOrder;

    BestSellersTest(@TempDir Path state) {
        var settings = BestSellersApplication.settings("unused:9092");
        settings.put(StreamsConfig.STATE_DIR_CONFIG, state.toString());
        driver = new TopologyTestDriver(BestSellers.topology(), settings);
        events = driver.createInputTopic(Topics.ORDERS_EVENTS, new StringSerializer(), new StringSerializer());
        sales = driver.createOutputTopic(
                BestSellers.TOPIC,
                new StringDeserializer(),
                Json.of(Sales.class).deserializer());
    }

    @AfterEach
    void close() {
        driver.close();
    }

    @Test
    void piecesAddUpByItemAndByTheMinuteOfTheirShipment() {
        ship(place(pieces(2, "book"), pieces(1, "lamp")), NOON);
        ship(place(pieces(3, "book")), NOON.plusSeconds(59));
        ship(place(pieces(1, "book")), NOON.plusSeconds(60));

        assertThat(sales.readValuesToList())
                .containsExactly(
                        new Sales("book", NOON, 2),
                        new Sales("lamp", NOON, 1),
                        new Sales("book", NOON, 5),
                        new Sales("book", NOON.plusSeconds(60), 1));
    }

    @Test
    void aRejectedOrderDoesNotCount() {
        var order = place(pieces(1, "unicorn"));

        send("OrderRejected.v1", new OrderRejected(order, "alice", "OUT_OF_STOCK", "", NOON), NOON);

        assertThat(sales.isEmpty()).isTrue();
    }

    @Test
    void aLateShipmentCountsForAnHour() {
        var anHourLater = NOON.plus(Duration.ofHours(1));
        ship(place(pieces(1, "book")), anHourLater);

        ship(place(pieces(2, "book")), NOON);
        ship(place(pieces(3, "book")), NOON.minusSeconds(1));

        assertThat(sales.readValuesToList())
                .containsExactly(new Sales("book", anHourLater, 1), new Sales("book", NOON, 2));
    }

    @Test
    void aBrokenEventIsSkipped() {
        send("OrderShipped.v1", Map.of("userId", "alice"), NOON);
        ship(place(pieces(1, "book")), NOON);

        assertThat(sales.readValuesToList()).containsExactly(new Sales("book", NOON, 1));
    }

    private UUID place(OrderLine... lines) {
        var order = new UUID(0, ++lastOrder);
        var at = NOON.minus(Duration.ofDays(1));
        send("OrderPlaced.v1", new OrderPlaced(order, "alice", List.of(lines), 0, at), at);
        return order;
    }

    private void ship(UUID order, Instant at) {
        send("OrderShipped.v1", new OrderShipped(order, "alice", "HW1", at), at);
    }

    private void send(String type, Object event, Instant at) {
        var headers = new RecordHeaders().add("ce_type", type.getBytes(UTF_8));
        events.pipeInput(new TestRecord<>("alice", JsonMapper.shared().writeValueAsString(event), headers, at));
    }

    private static OrderLine pieces(int quantity, String sku) {
        return new OrderLine(sku, quantity, 0);
    }
}
