package io.highwater.listeners.internal.endpoint;

import io.highwater.listeners.internal.client.NonCommittingConsumer;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;

/// Notifies the application's rebalance listener bean of a typed listener's partitions, but skips its seeks, pauses and
/// commits. The bean may be written for untyped listeners, and its offsets would make a typed one skip messages.
///
/// Thread-safety: any consumer's thread.
final class SharedRebalanceListener implements ConsumerAwareRebalanceListener {
    private static final Logger LOG = LoggerFactory.getLogger(SharedRebalanceListener.class);

    private final ConsumerAwareRebalanceListener bean;
    private final @Nullable String group;
    private final Set<String> reportedMethods = ConcurrentHashMap.newKeySet();

    SharedRebalanceListener(ConsumerAwareRebalanceListener bean, @Nullable String group) {
        this.bean = bean;
        this.group = group;
    }

    @Override
    public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        bean.onPartitionsAssigned(new RestrictedConsumer<>(consumer), partitions);
    }

    @Override
    public void onPartitionsRevokedBeforeCommit(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        bean.onPartitionsRevokedBeforeCommit(new RestrictedConsumer<>(consumer), partitions);
    }

    @Override
    public void onPartitionsRevokedAfterCommit(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        bean.onPartitionsRevokedAfterCommit(new RestrictedConsumer<>(consumer), partitions);
    }

    @Override
    public void onPartitionsLost(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        bean.onPartitionsLost(new RestrictedConsumer<>(consumer), partitions);
    }

    private final class RestrictedConsumer<K, V> extends NonCommittingConsumer<K, V> {
        RestrictedConsumer(Consumer<K, V> delegate) {
            super(delegate);
        }

        @Override
        public void seek(TopicPartition partition, long offset) {
            skipped("seek");
        }

        @Override
        public void seek(TopicPartition partition, OffsetAndMetadata offset) {
            skipped("seek");
        }

        @Override
        public void seekToBeginning(Collection<TopicPartition> partitions) {
            skipped("seekToBeginning");
        }

        @Override
        public void seekToEnd(Collection<TopicPartition> partitions) {
            skipped("seekToEnd");
        }

        @Override
        public void pause(Collection<TopicPartition> partitions) {
            skipped("pause");
        }

        @Override
        protected void skipped(String method) {
            if (reportedMethods.add(method)) {
                LOG.info(
                        "The rebalance listener bean {} cannot call {} for the typed listener of the group {}."
                                + " If it is meant for that listener, set it with a containerPostProcessor.",
                        bean.getClass().getName(),
                        method,
                        group);
            }
        }
    }
}
