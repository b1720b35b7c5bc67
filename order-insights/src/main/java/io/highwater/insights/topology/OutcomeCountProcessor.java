package io.highwater.insights.topology;

import io.highwater.insights.model.DurationHistogram;
import io.highwater.insights.model.Saga;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;

/// Keeps a histogram of saga durations for each outcome.
final class OutcomeCountProcessor extends ContextualFixedKeyProcessor<byte[], Saga, Void> {
    @Override
    public void process(FixedKeyRecord<byte[], Saga> record) {
        Saga saga = record.value();
        StateStores.add(
                context().getStateStore(StateStores.OUTCOMES),
                saga.ending().outcome(),
                DurationHistogram.of(saga.durationMs()),
                DurationHistogram::plus);
    }
}
