package io.highwater.listeners.internal.client;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// A consumer that skips all offset commits.
public abstract class NonCommittingConsumer<K, V> extends DelegatingConsumer<K, V> {
    protected NonCommittingConsumer(Consumer<K, V> delegate) {
        super(delegate);
    }

    /// Called instead of a method that is not forwarded.
    protected void skipped(String method) {}

    @Override
    public void commitSync() {
        skipped("commitSync");
    }

    @Override
    public void commitSync(Duration timeout) {
        skipped("commitSync");
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        skipped("commitSync");
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        skipped("commitSync");
    }

    @Override
    public void commitAsync() {
        skipped("commitAsync");
    }

    @Override
    public void commitAsync(@Nullable OffsetCommitCallback callback) {
        skipped("commitAsync");
    }

    @Override
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, @Nullable OffsetCommitCallback callback) {
        skipped("commitAsync");
    }
}
