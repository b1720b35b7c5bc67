package io.highwater.examples.bestsellers;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderShipped;
import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;

/// Kafka Streams topology that counts the shipped pieces of each item per minute.
final class BestSellers {
    /// Output topic, keyed by SKU. A later record for the same item and minute replaces the earlier one.
    static final String TOPIC = "best_sellers";

    record Sales(String sku, Instant minute, long pieces) {}

    private BestSellers() {}

    static Topology topology() {
        var builder = new StreamsBuilder();

        // The topic's key is the user, and a join needs the order. Both sides of the join go through one
        // repartition topic, so that a shipment cannot overtake its placement.
        KStream<String, OrderEvent> events = builder.stream(
                        Topics.ORDERS_EVENTS, Consumed.with(Serdes.String(), Json.ORDER_EVENTS))
                .filter((_, event) -> event instanceof OrderPlaced || event instanceof OrderShipped)
                .selectKey((_, event) -> event.orderId().toString())
                .repartition(Repartitioned.with(Serdes.String(), Json.ORDER_EVENTS));

        // A table: the newest value of each key.
        KTable<String, OrderPlaced> orders = events.filter((_, event) -> event instanceof OrderPlaced)
                .mapValues(event -> (OrderPlaced) event)
                .toTable(Materialized.with(Serdes.String(), Json.of(OrderPlaced.class)));

        // A join: the shipment event has no order lines, so they are taken from the placed order.
        KStream<String, Long> piecesBySku = events.filter((_, event) -> event instanceof OrderShipped)
                .join(orders, (_, order) -> order.lines())
                .flatMapValues(lines -> lines)
                .map((_, line) -> KeyValue.pair(line.sku(), (long) line.quantity()));

        // A window: one sum for each item and minute, with a grace period of an hour for late records.
        KTable<Windowed<String>, Long> sums = piecesBySku
                .groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofHours(1)))
                .reduce(Long::sum);

        sums.toStream()
                .mapValues((item, pieces) -> new Sales(item.key(), item.window().startTime(), pieces))
                .selectKey((item, _) -> item.key())
                .peek((_, sales) -> System.out.println(sales))
                .to(TOPIC, Produced.with(Serdes.String(), Json.of(Sales.class)));
        return builder.build();
    }
}
