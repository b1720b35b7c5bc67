package io.highwater.console.chain;

import io.highwater.console.flow.Topology;
import io.highwater.console.kafka.Partition;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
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
    /// How often one call reads the log, if each pass reveals more of the chain.
    private static final int PASSES = 3;
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

    /// Time limit of one scan. It is short because the page waits, and the first scan finds most events.
    private static final Duration STEP = Duration.ofMillis(600);

    /// Allowance for unordered timestamps: a record has its outbox row's time, and may follow newer records.
    private static final Duration DISORDER = Duration.ofMinutes(1);

    private final Topics topics;
    private final Records records;
    private final ConcurrentLruCache<Watched, Watch> watches = new ConcurrentLruCache<>(WATCHED, Watch::new);

    /// One page of a chain, oldest message first.
    ///
    /// @param isIncomplete whether parts of the log have not been read yet
    /// @param isTooWide whether the chain has more ids than are followed
    /// @param lacksCauses whether some messages were caused by others that were not found
    /// @param laterPage the path of the next page, or empty
    public record Found(
            List<Message> messages, boolean isIncomplete, boolean isTooWide, boolean lacksCauses, String laterPage) {
        public static final Found NOTHING = new Found(List.of(), true, false, false, "");
    }

    private record Watched(ChainQuery query, boolean isWhole) {}

    Chains(Topics topics, Records records) {
        this.topics = topics;
        this.records = records;
    }

    /// Finds all messages of the requests in which one of the ids occurs, also as a key.
    public Found whole(ChainQuery query) {
        return watches.get(new Watched(query, true)).readUntil(Instant.now().plus(DISORDER));
    }

    /// Finds only the messages that carry one of the ids, and what they have caused.
    ///
    /// @param lastActivity the time at which the scan ends, apart from an allowance for unordered timestamps
    public Found following(ChainQuery query, Instant lastActivity) {
        return watches.get(new Watched(query, false)).readUntil(lastActivity.plus(DISORDER));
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

    private final class Watch {
        private final ChainCollector chain;
        private final Map<TopicPartition, Long> positions = new HashMap<>();

        Watch(Watched watched) {
            chain = new ChainCollector(watched.query(), watched.isWhole());
        }

        synchronized Found readUntil(Instant until) {
            var partitions = topics.partitionsOf(TOPICS);
            var ends = until.isAfter(Instant.now()) ? topics.ends(partitions) : topics.offsetsAt(partitions, until);
            for (int pass = 0; pass < PASSES && readsUpTo(partitions, ends); pass++) {
                if (!chain.needsAnotherPass()) {
                    return chain.found(ends.size() < partitions.size());
                }
                positions.clear();
            }
            return chain.found(true);
        }

        /// Reads on for one step, and returns whether it has reached the ends.
        private boolean readsUpTo(List<Partition> partitions, Map<TopicPartition, Long> ends) {
            positions.putAll(topics.offsetsAt(
                    partitions.stream()
                            .filter(partition -> !positions.containsKey(partition.id()))
                            .toList(),
                    chain.begin().minus(CLOCK_SKEW)));
            var ranges = new HashMap<TopicPartition, Range>();
            ends.forEach((id, end) -> ranges.put(id, new Range(positions.getOrDefault(id, end), end)));
            var unread = records.scan(ranges, STEP, record -> {
                chain.offer(record);
                return true;
            });
            ends.forEach((id, end) -> positions.merge(id, end, Math::max));
            unread.forEach((id, rest) -> positions.put(id, rest.start()));
            return unread.isEmpty();
        }
    }
}
