package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.failure.RecordFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.BatchInterceptor;

/// Lets a container of bytes call the application's `BatchInterceptor`.
record BatchInterception(BatchInterceptor<Object, Object> interceptor, RecordView view)
        implements BatchInterceptor<byte[], byte[]> {

    @Override
    public @Nullable ConsumerRecords<byte[], byte[]> intercept(
            ConsumerRecords<byte[], byte[]> records, Consumer<byte[], byte[]> consumer) {
        var shown = show(records);
        var returned = interceptor.intercept(RecordView.batchOf(List.copyOf(shown.values())), untyped(consumer));
        var byPosition = new HashMap<String, ConsumerRecord<?, ?>>();
        if (returned != null) {
            returned.forEach(record -> byPosition.put(RecordFailure.position(record), record));
        }
        var kept = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        for (var record : records) {
            var before = shown.get(record);
            var after = byPosition.get(RecordFailure.position(record));
            if (before == null) {
                kept.add(record);
            } else if (after != null) {
                kept.add(view.restore(record, before, after));
            }
        }
        return kept.isEmpty() ? null : RecordView.batchOf(kept);
    }

    @Override
    public void success(ConsumerRecords<byte[], byte[]> records, Consumer<byte[], byte[]> consumer) {
        interceptor.success(RecordView.batchOf(List.copyOf(show(records).values())), untyped(consumer));
    }

    @Override
    public void failure(ConsumerRecords<byte[], byte[]> records, Exception failure, Consumer<byte[], byte[]> consumer) {
        interceptor.failure(RecordView.batchOf(List.copyOf(show(records).values())), failure, untyped(consumer));
    }

    @Override
    public void setupThreadState(Consumer<?, ?> consumer) {
        interceptor.setupThreadState(consumer);
    }

    @Override
    public void clearThreadState(Consumer<?, ?> consumer) {
        interceptor.clearThreadState(consumer);
    }

    private Map<ConsumerRecord<?, ?>, ConsumerRecord<Object, Object>> show(ConsumerRecords<byte[], byte[]> records) {
        var shown = new LinkedHashMap<ConsumerRecord<?, ?>, ConsumerRecord<Object, Object>>();
        records.forEach(record -> view.show(record).ifPresent(it -> shown.put(record, it)));
        return shown;
    }

    @SuppressWarnings("unchecked") // An interceptor does not poll.
    private static Consumer<Object, Object> untyped(Consumer<?, ?> consumer) {
        return (Consumer<Object, Object>) consumer;
    }
}
