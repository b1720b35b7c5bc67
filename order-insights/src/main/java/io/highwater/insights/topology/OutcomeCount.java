package io.highwater.insights.topology;

import io.highwater.insights.model.Durations;
import io.highwater.insights.model.Saga;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;

/// Counts how sagas end, and how long they take.
final class OutcomeCount extends ContextualFixedKeyProcessor<byte[], Saga, Void> {
    @Override
    public void process(FixedKeyRecord<byte[], Saga> record) {
        Saga saga = record.value();
        StateStores.add(
                context().getStateStore(StateStores.OUTCOMES),
                saga.ending().outcome(),
                Durations.of(saga.durationMs()),
                Durations::plus);
    }
}
