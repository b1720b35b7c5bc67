package io.highwater.console.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.console.flow.Topology;
import io.highwater.console.kafka.Topics;
import io.highwater.console.kafka.record.Message;
import io.highwater.console.kafka.record.Records;
import io.highwater.console.kafka.record.Start;
import io.highwater.console.reading.ProblemException;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.internal.Scan.Range;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;

/// Finds chains of messages. There is no index, so the platform's topics are scanned from the chain's start time. For
/// recently viewed chains, each scan resumes at the offsets where the previous one ended.
@Component
public final class Chains {
    private static final List<String> TOPICS = Topology.TOPICS.stream()
            .flatMap(topic -> Stream.of(topic, topic + DeadLetterTopics.SUFFIX))
            .toList();
    private static final Pattern TRACEPARENT = Pattern.compile("\\p{XDigit}{2}-(\\p{XDigit}{32})-.*");
    private static final int WATCHED = 16;
    private static final int MAX_EVENTS = 200;
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

    /// Time limit of one scan. It is short because the page waits, and the first scan finds most events.
    private static final Duration STEP = Duration.ofMillis(600);

    /// Allowance for unordered timestamps: a record has its outbox row's time, and may follow newer records.
    private static final Duration DISORDER = Duration.ofMinutes(1);

    private final Topics topics;
    private final Records records;
    private final ConcurrentLruCache<ChainQuery, Watch> watches = new ConcurrentLruCache<>(WATCHED, Watch::new);

    /// @param isIncomplete whether parts of the log have not been read yet
    /// @param isCut whether the limit on the number of messages was reached
    public record Found(List<Message> messages, boolean isIncomplete, boolean isCut) {
        public static final Found NOTHING = new Found(List.of(), true, false);
    }

    Chains(Topics topics, Records records) {
        this.topics = topics;
        this.records = records;
    }

    /// @param lastActivity the time at which the scan ends, apart from an allowance for unordered timestamps
    public Found of(ChainQuery query, Instant lastActivity) {
        return watches.get(query).readUntil(lastActivity.plus(DISORDER));
    }

    /// Returns the oldest message of each chain among the topics' newest messages, newest chain first.
    public List<Message> latest(int limit) {
        var newest = records.read(topics.partitionsOf(Topology.TOPICS), new Start.Before(Long.MAX_VALUE));
        if (newest.messages().isEmpty() && newest.unread() > 0) {
            throw ProblemException.unavailable("The topics could not be read in time.");
        }
        var byChain = new LinkedHashMap<String, Message>();
        for (Message message : newest.messages()) {
            ChainQuery.of(message).ids().stream().findFirst().ifPresent(id -> byChain.put(id, message));
        }
        return byChain.values().stream().limit(limit).toList();
    }

    /// Returns the message's trace id, or an empty string.
    public static String traceId(Message message) {
        return traceId(message.header("traceparent"));
    }

    /// Returns the trace id in a `traceparent`, or an empty string if the format is different.
    static String traceId(String traceparent) {
        var parts = TRACEPARENT.matcher(traceparent);
        return parts.matches() ? parts.group(1) : "";
    }

    private static String header(ConsumerRecord<?, ?> record, String name) {
        Header header = record.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }

    private final class Watch {
        /// The query's ids and the ids of the messages found so far.
        private final Set<String> ids;

        private final Instant begin;
        private final Map<TopicPartition, Long> positions = new HashMap<>();
        private final Map<String, Message> found = new LinkedHashMap<>();

        /// Whether a rescan is needed. Partitions are read in any order, so a message may be skipped before its
        /// cause is found. This matters only if no trace or correlation id of the query links the two.
        private boolean mustReadAgain;

        Watch(ChainQuery query) {
            ids = new HashSet<>(query.ids());
            begin = query.since().minus(CLOCK_SKEW);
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
            boolean isIncomplete = mustReadAgain || !unread.isEmpty() || ends.size() < partitions.size();
            if (unread.isEmpty() && mustReadAgain) {
                mustReadAgain = false;
                positions.clear();
            }
            return new Found(List.copyOf(found.values()), isIncomplete, found.size() >= MAX_EVENTS);
        }

        private boolean keepIfOwn(ConsumerRecord<byte[], byte[]> record) {
            String id = header(record, "ce_id");
            String trace = traceId(header(record, "traceparent"));
            String correlation = header(record, "ce_correlationid");
            boolean isOwn = Stream.of(id, trace, correlation, header(record, "ce_causationid"))
                    .anyMatch(ids::contains);
            if (isOwn && found.size() < MAX_EVENTS) {
                var message = Message.of(record);
                found.put(message.place(), message);
                mustReadAgain |= !id.isEmpty() && ids.add(id) && !ids.contains(trace) && !ids.contains(correlation);
            }
            return found.size() < MAX_EVENTS;
        }
    }
}
