package io.highwater.insights.topology;

import io.highwater.contracts.Topics;
import io.highwater.insights.model.Fact;
import io.highwater.insights.model.Saga;
import io.highwater.insights.model.Sales;
import java.time.Duration;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Produced;

/// Builds the topology, which never repartitions: the events of an order share a partition, and each partition keeps
/// its own sums. A replay therefore sees the events in the same order as the first run. See ADR 27.
public final class InsightsTopology {
    public static final String SOURCE = Topics.ORDERS_EVENTS;
    public static final String DEAD_LETTERS = "order-insights-dead-letters";

    private InsightsTopology() {}

    /// @param grace how long after its end a window accepts events, in the partition's stream time
    /// @param remember how long duplicate events are detected; zero is forever
    public static Topology build(Duration grace, Duration remember) {
        var builder = new StreamsBuilder();
        StateStores.all().forEach(builder::addStateStore);

        KStream<byte[], DecodingProcessor.Result> records = builder.stream(
                        SOURCE,
                        Consumed.with(Serdes.ByteArray(), Serdes.ByteArray())
                                .withTimestampExtractor(DecodingProcessor::timeOfRecord))
                .process(DecodingProcessor::new, StateStores.TOTALS, StateStores.SEEN);
        only(DecodingProcessor.DeadLetter.class, records)
                .mapValues(letter -> letter.record().value())
                .to(DEAD_LETTERS, Produced.with(Serdes.ByteArray(), Serdes.ByteArray()));

        KStream<byte[], Fact> facts = only(DecodingProcessor.Decoded.class, records)
                .mapValues(DecodingProcessor.Decoded::fact)
                .processValues(() -> new DeduplicationProcessor(remember), StateStores.SEEN);
        KStream<byte[], Saga> sagas =
                SagaJoinProcessor.of(only(Fact.Placement.class, facts), only(Fact.Ending.class, facts));
        KStream<byte[], Saga> shipped = sagas.filter((_, saga) -> saga.ending().ships());

        facts.mapValues(Sales::of)
                .merge(shipped.mapValues(Sales::revenueOf))
                .processValues(() -> new SalesCountProcessor(grace), StateStores.MINUTES, StateStores.TOTALS);
        shipped.processValues(ItemCountProcessor::new, StateStores.ITEMS);
        sagas.processValues(OutcomeCountProcessor::new, StateStores.OUTCOMES);
        return builder.build();
    }

    private static <V, T extends V> KStream<byte[], T> only(Class<T> type, KStream<byte[], V> stream) {
        return stream.filter((_, value) -> type.isInstance(value)).mapValues(type::cast);
    }
}
