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

/// No record changes its partition: the events of an order share one, and each partition keeps sums of its own. So a
/// replay sees every event in the same order as the first run did. See ADR 0027.
public final class InsightsTopology {
    public static final String SOURCE = Topics.ORDERS_EVENTS;
    public static final String DEAD_LETTERS = "order-insights-dead-letters";

    private InsightsTopology() {}

    /// @param grace for how long after its end a minute takes events, by the time of the partition's newest event
    /// @param remember for how long a repeated event is recognised; zero is for ever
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
