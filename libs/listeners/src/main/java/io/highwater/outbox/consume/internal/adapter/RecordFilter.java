package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.failure.RecordFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;

/// Applies a `RecordFilterStrategy` before the transaction. It asks once about each fetched record, because a filter
/// that remembers what it has seen would discard a retry.
///
/// Thread-safety: any thread.
final class RecordFilter {
    private final RecordFilterStrategy<Object, Object> strategy;
    private final RecordView view;
    private final boolean isShared;
    private final Map<ConsumerRecord<?, ?>, Boolean> passes = Collections.synchronizedMap(new WeakHashMap<>());

    /// @param isShared whether it is meant for all listeners, and not named by this one
    RecordFilter(RecordFilterStrategy<Object, Object> strategy, RecordView view, boolean isShared) {
        this.strategy = strategy;
        this.view = view;
        this.isShared = isShared;
    }

    /// Returns the records that are not discarded.
    List<ConsumerRecord<byte[], byte[]>> apply(List<ConsumerRecord<byte[], byte[]>> records) {
        ask(records.stream().filter(record -> !passes.containsKey(record)).toList());
        return records.stream()
                .filter(record -> passes.getOrDefault(record, true))
                .toList();
    }

    private void ask(List<ConsumerRecord<byte[], byte[]>> records) {
        var shown = new LinkedHashMap<ConsumerRecord<?, ?>, ConsumerRecord<Object, Object>>();
        records.forEach(record -> view.show(record).ifPresent(it -> shown.put(record, it)));
        if (shown.isEmpty()) {
            return;
        }
        try {
            var kept = strategy.filterBatch(new ArrayList<>(shown.values())).stream()
                    .map(RecordFailure::position)
                    .collect(Collectors.toSet());
            shown.keySet().forEach(record -> passes.put(record, kept.contains(RecordFailure.position(record))));
        } catch (ClassCastException e) {
            if (!isShared) {
                throw e;
            }
            view.warnOfOtherClasses(strategy, e);
            if (records.size() > 1) {
                records.forEach(record -> ask(List.of(record)));
            }
        }
    }
}
