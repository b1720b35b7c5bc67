package io.highwater.insights.topology;

import io.highwater.insights.model.Fact;
import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;

/// Passes each fact on once. Exactly-once processing does not cover an event that is in the log twice, as after a
/// redrive or when an outbox is read anew.
final class DeduplicationProcessor extends ContextualFixedKeyProcessor<byte[], Fact, Fact> {
    /// After so many facts, as many orders are swept. An order has two or three facts, so the sweep outruns the growth
    /// of the store, and no step of it is long.
    static final int SWEEP = 1_000;

    private final Duration remember;
    private String cursor = SeenFacts.FIRST;
    private long facts;

    /// @param remember for how long after its last fact an order is remembered at least; zero is for ever
    DeduplicationProcessor(Duration remember) {
        this.remember = remember;
    }

    @Override
    public void process(FixedKeyRecord<byte[], Fact> record) {
        var seen = new SeenFacts(context().getStateStore(StateStores.SEEN));
        var now = Instant.ofEpochMilli(context().currentSystemTimeMs());
        if (seen.add(record.value(), now)) {
            context().forward(record);
        }
        if (++facts % SWEEP == 0 && remember.isPositive()) {
            cursor = seen.sweep(cursor, SWEEP, record.value().at().minus(remember), now);
        }
    }
}
