package io.highwater.insights.topology;

import io.highwater.insights.model.Saga;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.WindowStore;

/// Counts shipped items per SKU and minute. A query sums the last 60 windows, which is cheaper than hopping windows.
final class ItemCountProcessor extends ContextualFixedKeyProcessor<byte[], Saga, Void> {
    @Override
    public void process(FixedKeyRecord<byte[], Saga> record) {
        // Skips old events, or a replay would create and delete a RocksDB segment for each hour of the topic.
        if (record.timestamp() >= context().currentSystemTimeMs() - StateStores.ITEMS_KEPT.toMillis()) {
            WindowStore<String, Long> items = context().getStateStore(StateStores.ITEMS);
            record.value()
                    .placement()
                    .pieces()
                    .forEach((sku, pieces) -> StateStores.add(items, sku, record.timestamp(), pieces, Long::sum));
        }
    }
}
