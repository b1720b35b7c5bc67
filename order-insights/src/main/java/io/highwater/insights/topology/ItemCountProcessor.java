package io.highwater.insights.topology;

import io.highwater.insights.model.Saga;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.WindowStore;

/// Counts shipped pieces by minute. A query adds the last sixty, which is cheaper than sixty hopping windows.
final class ItemCountProcessor extends ContextualFixedKeyProcessor<byte[], Saga, Void> {
    @Override
    public void process(FixedKeyRecord<byte[], Saga> record) {
        // A replay would otherwise create and delete a database for each hour of the log.
        if (record.timestamp() >= context().currentSystemTimeMs() - StateStores.ITEMS_KEPT.toMillis()) {
            WindowStore<String, Long> items = context().getStateStore(StateStores.ITEMS);
            record.value()
                    .placement()
                    .pieces()
                    .forEach((sku, pieces) -> StateStores.add(items, sku, record.timestamp(), pieces, Long::sum));
        }
    }
}
