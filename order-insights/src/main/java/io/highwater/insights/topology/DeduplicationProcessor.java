package io.highwater.insights.topology;

import io.highwater.insights.model.Fact;
import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;

/// Drops duplicate facts. Exactly-once processing does not cover an event that is in the topic twice, as after a
/// redrive or an outbox resnapshot.
final class DeduplicationProcessor extends ContextualFixedKeyProcessor<byte[], Fact, Fact> {
    /// The number of facts between sweeps, and of orders that a sweep checks. An order has two or three facts, so
    /// sweeping outpaces the growth of the store, and each sweep is short.
    static final int SWEEP = 1_000;

    private final Duration remember;
    private String cursor = SeenFacts.FIRST;
    private long facts;

    /// @param remember the minimum time that an order is kept after its last fact; zero is forever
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
