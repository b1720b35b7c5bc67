package io.highwater.insights.topology;

import io.highwater.insights.model.Fact;
import java.util.Objects;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;

/// Passes each fact on once. Exactly-once processing does not cover an event that is in the log twice, as after a
/// redrive or when an outbox is read anew.
final class Deduplication extends ContextualFixedKeyProcessor<byte[], Fact, Fact> {
    @Override
    public void process(FixedKeyRecord<byte[], Fact> record) {
        KeyValueStore<String, Integer> seen = context().getStateStore(StateStores.SEEN);
        String order = record.value().orderId().toString();
        int bit = switch (record.value()) {
            case Fact.Placement _ -> 1;
            case Fact.Ending _ -> 2;
            case Fact.Refund _ -> 4;
        };
        int bits = Objects.requireNonNullElse(seen.get(order), 0);
        if ((bits & bit) == 0) {
            seen.put(order, bits | bit);
            context().forward(record);
        }
    }
}
