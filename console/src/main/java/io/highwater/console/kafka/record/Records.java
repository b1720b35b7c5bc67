package io.highwater.console.kafka.record;

import io.highwater.console.kafka.Clients;
import io.highwater.console.kafka.Partition;
import io.highwater.console.kafka.Topics;
import io.highwater.console.reading.ProblemException;
import io.highwater.kafka.internal.Scan;
import io.highwater.kafka.internal.Scan.Range;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.springframework.stereotype.Component;

/// Reads committed records, a page at a time.
@Component
public final class Records {
    private static final int PAGE = 20;
    private static final int MAX_PARTITIONS = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Clients clients;
    private final Topics topics;

    /// @param unread the number of partitions not fully read, for lack of a leader, a timeout or the limit
    public record Page(List<Message> messages, int unread) {
        /// Returns the page's lowest offset, or 0 if it is empty.
        public long firstOffset() {
            return messages.stream().mapToLong(Message::offset).min().orElse(0);
        }

        /// Returns the offset after the page's highest one, or 0 if it is empty.
        public long nextOffset() {
            return messages.stream().mapToLong(Message::offset).max().orElse(-1) + 1;
        }

        public boolean isFull() {
            return messages.size() == PAGE;
        }
    }

    Records(Clients clients, Topics topics) {
        this.clients = clients;
        this.topics = topics;
    }

    /// Reads one page, ordered by offset for a single partition and by timestamp for several.
    public Page read(List<Partition> partitions, Start start) {
        Map<TopicPartition, Range> all = ranges(partitions, start);
        var filled = all.entrySet().stream()
                .filter(range -> !range.getValue().isEmpty())
                .sorted(Comparator.comparingInt(range -> range.getKey().partition()))
                .toList();
        var chosen =
                filled.stream().limit(MAX_PARTITIONS).collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        Comparator<Message> order = partitions.size() == 1
                ? Comparator.comparingLong(Message::offset)
                : Comparator.comparing(Message::at)
                        .thenComparing(Message::topic)
                        .thenComparingInt(Message::partition)
                        .thenComparingLong(Message::offset);
        Page page = start instanceof Start.Before ? backwards(chosen, order.reversed()) : forwards(chosen, order);
        int leaderless = partitions.size() - all.size();
        return new Page(page.messages, page.unread + leaderless + filled.size() - chosen.size());
    }

    /// Returns a record's untruncated value, or an empty array for a tombstone.
    public byte[] value(Partition partition, long offset) {
        var ranges = ranges(List.of(partition), new Start.At(offset));
        ranges.replaceAll((_, range) -> new Range(range.start(), Math.min(range.end(), offset + 1)));
        var found = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        if (!scan(ranges, found::add).isEmpty()) {
            throw ProblemException.unavailable("The record could not be read in time.");
        }
        if (found.isEmpty()) {
            throw ProblemException.missing("There is no record at offset %s.".formatted(offset));
        }
        return Objects.requireNonNullElse(found.getFirst().value(), new byte[0]);
    }

    /// Calls [Scan#read] with a timeout of two seconds.
    public Map<TopicPartition, Range> scan(
            Map<TopicPartition, Range> ranges, Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
        return scan(ranges, TIMEOUT, visitor);
    }

    public Map<TopicPartition, Range> scan(
            Map<TopicPartition, Range> ranges, Duration timeout, Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
        return ranges.values().stream().allMatch(Range::isEmpty)
                ? Map.of()
                : clients.consumer(consumer -> new Scan(consumer, timeout).read(ranges, visitor));
    }

    Map<TopicPartition, Range> ranges(List<Partition> partitions, Start start) {
        var ranges = topics.ranges(partitions, IsolationLevel.READ_COMMITTED);
        switch (start) {
            case Start.Before(long offset) ->
                ranges.replaceAll((_, all) -> new Range(all.start(), Math.min(offset, all.end())));
            case Start.At(long offset) ->
                ranges.replaceAll((_, all) -> new Range(Math.max(offset, all.start()), all.end()));
            case Start.Since(Instant time) -> {
                var starts = topics.offsetsAt(partitions, time);
                ranges.replaceAll((id, all) -> new Range(starts.getOrDefault(id, all.end()), all.end()));
            }
        }
        return ranges;
    }

    private Page forwards(Map<TopicPartition, Range> ranges, Comparator<Message> order) {
        var best = new Best(order);
        int unread = scan(ranges, record -> best.offer(record) < PAGE).size();
        return new Page(List.copyOf(best.messages), unread);
    }

    /// Reads backwards in doubling steps, because markers, aborted records and compaction leave offset gaps.
    private Page backwards(Map<TopicPartition, Range> ranges, Comparator<Message> order) {
        var best = new Best(order);
        var left = new HashMap<>(ranges);
        for (long step = PAGE; !left.isEmpty(); step *= 2) {
            long length = step;
            var tails = new HashMap<>(left);
            tails.replaceAll((_, range) -> new Range(Math.max(range.start(), range.end() - length), range.end()));
            if (!scan(tails, record -> best.offer(record) > 0).isEmpty()) {
                break;
            }
            left.replaceAll((_, range) -> new Range(range.start(), range.end() - length));
            left.entrySet()
                    .removeIf(rest -> rest.getValue().isEmpty() || best.seen.getOrDefault(rest.getKey(), 0) >= PAGE);
        }
        return new Page(List.copyOf(best.messages), left.size());
    }

    /// Keeps the first page of the offered records, in the given order.
    private static final class Best {
        final NavigableSet<Message> messages;
        final Map<TopicPartition, Integer> seen = new HashMap<>();

        Best(Comparator<Message> order) {
            messages = new TreeSet<>(order);
        }

        /// Adds the record, and returns how many records of its partition have been offered.
        int offer(ConsumerRecord<byte[], byte[]> record) {
            messages.add(Message.of(record));
            if (messages.size() > PAGE) {
                messages.pollLast();
            }
            return seen.merge(new TopicPartition(record.topic(), record.partition()), 1, Integer::sum);
        }
    }
}
