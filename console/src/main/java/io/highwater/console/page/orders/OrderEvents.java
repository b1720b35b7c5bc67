package io.highwater.console.page.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.console.flow.Topology;
import io.highwater.console.kafka.Topics;
import io.highwater.console.kafka.record.Message;
import io.highwater.console.kafka.record.Records;
import io.highwater.kafka.Scan.Range;
import io.highwater.kafka.redrive.DeadLetterTopics;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;

/// Finds the records of an order. No index leads to them, so the platform's topics are read from the time of the
/// order on. For the orders that are being watched, each read goes on where the last one ended.
@Component
final class OrderEvents {
    private static final List<String> TOPICS = Topology.TOPICS.stream()
            .flatMap(topic -> Stream.of(topic, topic + DeadLetterTopics.SUFFIX))
            .toList();
    private static final int WATCHED_ORDERS = 16;
    private static final int MAX_EVENTS = 200;
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

    /// Short, because the page waits for it. Most events of an order are found in the first step.
    private static final Duration STEP = Duration.ofMillis(600);

    /// A record has the time of its outbox row, and may be behind younger ones of another service.
    private static final Duration DISORDER = Duration.ofMinutes(1);

    private final Topics topics;
    private final Records records;
    private final ConcurrentLruCache<UUID, Watch> watches = new ConcurrentLruCache<>(WATCHED_ORDERS, Watch::new);

    /// @param isIncomplete whether parts of the log have not been read yet
    /// @param isCut        whether it has as many as are kept
    record Found(List<Message> messages, boolean isIncomplete, boolean isCut) {
        static final Found NOTHING = new Found(List.of(), true, false);
    }

    OrderEvents(Topics topics, Records records) {
        this.topics = topics;
        this.records = records;
    }

    Found of(UUID orderId, Instant lastActivity) {
        return watches.get(orderId).readUntil(lastActivity.plus(DISORDER));
    }

    private final class Watch {
        private final byte[] correlationId;
        private final Instant begin;
        private final Map<TopicPartition, Long> positions = new HashMap<>();
        private final Map<String, Message> found = new LinkedHashMap<>();

        Watch(UUID orderId) {
            correlationId = orderId.toString().getBytes(UTF_8);
            // The id is a UUID of version 7, which begins with its time. So this works without the order service.
            begin = Instant.ofEpochMilli(orderId.getMostSignificantBits() >>> 16)
                    .minus(CLOCK_SKEW);
        }

        synchronized Found readUntil(Instant until) {
            var partitions = topics.partitionsOf(TOPICS);
            positions.putAll(topics.offsetsAt(
                    partitions.stream()
                            .filter(partition -> !positions.containsKey(partition.id()))
                            .toList(),
                    begin));
            var ends = until.isAfter(Instant.now()) ? topics.ends(partitions) : topics.offsetsAt(partitions, until);
            var ranges = new HashMap<TopicPartition, Range>();
            ends.forEach((id, end) -> ranges.put(id, new Range(positions.getOrDefault(id, end), end)));
            var unread = records.scan(ranges, STEP, this::keepIfOwn);
            ends.forEach((id, end) -> positions.merge(id, end, Math::max));
            unread.forEach((id, rest) -> positions.put(id, rest.start()));
            return new Found(
                    List.copyOf(found.values()),
                    !unread.isEmpty() || ends.size() < partitions.size(),
                    found.size() >= MAX_EVENTS);
        }

        private boolean keepIfOwn(ConsumerRecord<byte[], byte[]> record) {
            Header header = record.headers().lastHeader("ce_correlationid");
            if (header != null && Arrays.equals(header.value(), correlationId) && found.size() < MAX_EVENTS) {
                var message = Message.of(record);
                found.put(message.place(), message);
            }
            return found.size() < MAX_EVENTS;
        }
    }
}
