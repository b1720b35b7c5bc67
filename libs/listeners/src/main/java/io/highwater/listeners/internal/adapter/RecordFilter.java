package io.highwater.listeners.internal.adapter;

import io.highwater.listeners.internal.retry.RecordFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.util.ClassUtils;

/// Applies a `RecordFilterStrategy` before the transaction. The filter is called only once for each fetched record,
/// because a deduplicating filter would discard a retry.
///
/// Thread-safety: any thread.
final class RecordFilter {
    private static final Logger LOG = LoggerFactory.getLogger(RecordFilter.class);

    private final RecordFilterStrategy<Object, Object> strategy;
    private final RecordView view;
    private final HookInvoker invoker;
    private final boolean isShared;
    private final boolean overridesFilterBatch;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final Map<ConsumerRecord<?, ?>, Boolean> passes = Collections.synchronizedMap(new WeakHashMap<>());

    /// @param isShared whether the filter applies to all listeners, and is not named by this one
    RecordFilter(
            RecordFilterStrategy<Object, Object> strategy, RecordView view, HookInvoker invoker, boolean isShared) {
        this.strategy = strategy;
        this.view = view;
        this.invoker = invoker;
        this.isShared = isShared;
        this.overridesFilterBatch = ClassUtils.getMethod(AopUtils.getTargetClass(strategy), "filterBatch", List.class)
                        .getDeclaringClass()
                != RecordFilterStrategy.class;
    }

    /// Returns the records that are not discarded.
    ///
    /// @param fetched the consumer's original records, which stay the same objects for all attempts
    /// @param intercepted the records that the interceptor has kept, possibly as copies
    List<ConsumerRecord<byte[], byte[]>> apply(
            List<ConsumerRecord<byte[], byte[]>> fetched, List<ConsumerRecord<byte[], byte[]>> intercepted) {
        var originals = fetched.stream().collect(Collectors.toMap(RecordFailure::position, Function.identity()));
        Function<ConsumerRecord<?, ?>, @Nullable Boolean> verdict =
                record -> passes.get(originals.get(RecordFailure.position(record)));
        var unjudged = intercepted.stream()
                .filter(record -> verdict.apply(record) == null)
                .toList();
        // With one record per call, an exception does not lose the results for earlier records.
        var batches = overridesFilterBatch
                ? List.of(unjudged)
                : unjudged.stream().map(List::of).toList();
        for (var batch : batches) {
            ask(batch).forEach((position, isKept) -> passes.put(originals.get(position), isKept));
        }
        return intercepted.stream()
                .filter(record -> !Boolean.FALSE.equals(verdict.apply(record)))
                .toList();
    }

    /// Returns by position whether each record passes. Records that the filter cannot evaluate are omitted.
    private Map<String, Boolean> ask(List<ConsumerRecord<byte[], byte[]>> records) {
        var verdicts = new HashMap<String, Boolean>();
        var shown = view.show(records);
        try {
            if (!shown.isEmpty()) {
                var kept = keptOf(shown.values());
                shown.keySet().forEach(position -> verdicts.put(position, false));
                kept.forEach(record -> verdicts.replace(RecordFailure.position(record), true));
            }
        } catch (ClassCastException e) {
            if (!isShared) {
                throw e;
            }
            view.logOtherClasses(invoker.hook(), e);
            if (records.size() > 1) {
                records.forEach(record -> verdicts.putAll(ask(List.of(record))));
            }
        }
        if (!isShared) {
            records.forEach(
                    record -> verdicts.computeIfAbsent(RecordFailure.position(record), _ -> passesUndecoded(record)));
        }
        return verdicts;
    }

    /// Lets a listener's own filter discard a tombstone, a foreign record or another type. If the filter fails for
    /// lack of the value or of a header, the record passes. So does a malformed message, which becomes a
    /// dead letter.
    private boolean passesUndecoded(ConsumerRecord<byte[], byte[]> record) {
        if (view.isMalformed(record)) {
            return true;
        }
        try {
            var isKept = !keptOf(List.of(view.showUndecoded(record))).isEmpty();
            if (!isKept && record.value() != null && !hasWarned.getAndSet(true)) {
                LOG.warn(
                        "The filter {} of the group {} has discarded {}, whose value it got as byte[]. Such a record is not dead-lettered, and further ones are not logged.",
                        invoker.hook(),
                        invoker.group(),
                        RecordFailure.position(record));
            }
            return isKept;
        } catch (ClassCastException | NullPointerException e) {
            return true;
        }
    }

    private List<ConsumerRecord<Object, Object>> keptOf(Collection<ConsumerRecord<Object, Object>> records) {
        return invoker.call(() -> strategy.filterBatch(new ArrayList<>(records)));
    }
}
