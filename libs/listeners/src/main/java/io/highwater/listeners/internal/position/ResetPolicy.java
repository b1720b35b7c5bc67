package io.highwater.listeners.internal.position;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/// The `auto.offset.reset` policy for a consumer that has no valid position.
public sealed interface ResetPolicy {
    /// Timeout for offset queries. It is short, so that the other partitions continue while a broker is down.
    Duration LOOK_UP_TIMEOUT = Duration.ofSeconds(2);

    /// Parses the setting. Returns empty for `none`, and for unrecognized values, which are left to Kafka's client.
    static Optional<ResetPolicy> parse(String setting) {
        return switch (setting) {
            case "earliest" -> Optional.of(new Earliest());
            case "latest" -> Optional.of(new Latest());
            default -> ByDuration.parse(setting);
        };
    }

    /// @param partitions the partitions to reset; must not be empty
    void seek(Consumer<?, ?> consumer, Set<TopicPartition> partitions);

    /// Queries the cluster for the offsets to which [#seek] leads.
    Map<TopicPartition, Long> offsets(Consumer<?, ?> consumer, Set<TopicPartition> partitions);

    record Earliest() implements ResetPolicy {
        @Override
        public void seek(Consumer<?, ?> consumer, Set<TopicPartition> partitions) {
            consumer.seekToBeginning(partitions);
        }

        @Override
        public Map<TopicPartition, Long> offsets(Consumer<?, ?> consumer, Set<TopicPartition> partitions) {
            return consumer.beginningOffsets(partitions, LOOK_UP_TIMEOUT);
        }
    }

    record Latest() implements ResetPolicy {
        @Override
        public void seek(Consumer<?, ?> consumer, Set<TopicPartition> partitions) {
            consumer.seekToEnd(partitions);
        }

        @Override
        public Map<TopicPartition, Long> offsets(Consumer<?, ?> consumer, Set<TopicPartition> partitions) {
            return consumer.endOffsets(partitions, LOOK_UP_TIMEOUT);
        }
    }

    /// Seeks to the first record that is not older than `age`, or else to the end. Kafka's client has no lazy seek
    /// by timestamp, so this policy blocks until the partitions have leaders.
    record ByDuration(Duration age) implements ResetPolicy {
        private static final String PREFIX = "by_duration:";

        private static Optional<ResetPolicy> parse(String setting) {
            try {
                return Optional.of(setting)
                        .filter(text -> text.startsWith(PREFIX))
                        .map(text -> Duration.parse(text.substring(PREFIX.length())))
                        .filter(age -> !age.isNegative())
                        .map(ByDuration::new);
            } catch (DateTimeParseException e) {
                return Optional.empty();
            }
        }

        @Override
        public void seek(Consumer<?, ?> consumer, Set<TopicPartition> partitions) {
            offsets(consumer, partitions).forEach(consumer::seek);
        }

        @Override
        public Map<TopicPartition, Long> offsets(Consumer<?, ?> consumer, Set<TopicPartition> partitions) {
            var sinceMs = Math.max(0, Instant.now().minus(age).toEpochMilli());
            var offsets = new HashMap<>(consumer.endOffsets(partitions));
            var times = partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> sinceMs));
            consumer.offsetsForTimes(times).forEach((partition, first) -> {
                if (first != null) {
                    offsets.put(partition, first.offset());
                }
            });
            return offsets;
        }
    }
}
