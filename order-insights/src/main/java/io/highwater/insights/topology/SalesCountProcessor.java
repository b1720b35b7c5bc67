package io.highwater.insights.topology;

import io.highwater.insights.model.Sales;
import io.highwater.insights.model.Totals;
import java.time.Duration;
import java.util.Objects;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;

/// Sums sales in tumbling windows with a grace period. Unlike with `windowedBy`, late events still count in the totals.
final class SalesCountProcessor extends ContextualFixedKeyProcessor<byte[], Sales, Void> {
    private final long openForMs;

    SalesCountProcessor(Duration grace) {
        this.openForMs = StateStores.WINDOW.plus(grace).toMillis();
    }

    @Override
    public void process(FixedKeyRecord<byte[], Sales> record) {
        KeyValueStore<String, Totals> totals = context().getStateStore(StateStores.TOTALS);
        Totals before = Objects.requireNonNullElse(totals.get(StateStores.ALL), Totals.NONE);
        Sales sales = record.value();
        boolean isLate = before.streamTimeMs() >= StateStores.windowStartMs(record.timestamp()) + openForMs;
        totals.put(
                StateStores.ALL, before.plus(new Totals(sales, isLate ? sales : Sales.NONE, 0, 0, record.timestamp())));
        if (!isLate) {
            StateStores.add(
                    context().getStateStore(StateStores.MINUTES),
                    StateStores.ALL,
                    record.timestamp(),
                    sales,
                    Sales::plus);
        }
    }
}
