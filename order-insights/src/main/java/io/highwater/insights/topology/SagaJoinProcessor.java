package io.highwater.insights.topology;

import io.highwater.insights.model.Fact;
import io.highwater.insights.model.Saga;
import io.highwater.insights.model.Totals;
import java.util.Objects;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;

/// Joins placements with endings by order, storing whichever arrives first until the other does. `KStream.join` would
/// discard it after the join window, but a saga may wait days for an operator.
public final class SagaJoinProcessor extends ContextualFixedKeyProcessor<byte[], SagaJoinProcessor.Half, Saga> {
    /// One side of the join: exactly one of the two fields is set.
    public record Half(Fact.@Nullable Placement placement, Fact.@Nullable Ending ending) {}

    /// Returns the stream of joined sagas, each with the timestamp of its ending.
    static KStream<byte[], Saga> of(KStream<byte[], Fact.Placement> placements, KStream<byte[], Fact.Ending> endings) {
        return placements
                .mapValues(placement -> new Half(placement, null))
                .merge(endings.mapValues(ending -> new Half(null, ending)))
                .processValues(SagaJoinProcessor::new, StateStores.HALVES, StateStores.TOTALS);
    }

    /// Returns the prefix of a customer's store keys. The length keeps it from matching another customer's keys.
    public static String keyPrefix(String userId) {
        return userId.length() + ":" + userId;
    }

    @Override
    public void process(FixedKeyRecord<byte[], Half> record) {
        KeyValueStore<String, Half> halves = context().getStateStore(StateStores.HALVES);
        Half half = record.value();
        Fact fact = either(half.placement(), half.ending());
        String key = keyPrefix(fact.userId()) + fact.orderId();
        Half other = halves.get(key);
        if (other == null) {
            halves.put(key, half);
            countIfEnding(half, 1);
            return;
        }
        halves.delete(key);
        countIfEnding(other, -1);
        var saga = new Saga(either(half.placement(), other.placement()), either(half.ending(), other.ending()));
        context()
                .forward(record.withValue(saga).withTimestamp(saga.ending().at().toEpochMilli()));
    }

    private void countIfEnding(Half waiting, int change) {
        if (waiting.ending() != null) {
            StateStores.add(
                    context().getStateStore(StateStores.TOTALS),
                    StateStores.ALL,
                    Totals.ofUnjoined(change),
                    Totals::plus);
        }
    }

    private static <T> T either(@Nullable T one, @Nullable T other) {
        return one == null ? Objects.requireNonNull(other) : one;
    }
}
