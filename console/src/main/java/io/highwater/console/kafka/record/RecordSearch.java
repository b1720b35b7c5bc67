package io.highwater.console.kafka.record;

import io.highwater.console.kafka.Partition;
import io.highwater.console.reading.ProblemException;
import io.highwater.kafka.internal.Scan.Range;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.stereotype.Component;

/// Searches records forwards, in steps. A step ends after a page of hits, two seconds or 32 MiB, and returns a cursor.
@Component
public final class RecordSearch {
    private static final int MAX_HITS = 20;
    private static final int MAX_PARTITIONS = 100;
    private static final long MAX_BYTES = 32 << 20;
    private static final Pattern POSITION = Pattern.compile("([0-9]{1,9})-([0-9]{1,18})");

    private final Records records;

    /// @param leftOut the number of skipped partitions, which have no leader or exceed the limit
    /// @param cursor where the next step begins; empty at the end
    public record Step(List<Message> messages, long searched, long searchedBytes, int leftOut, String cursor) {}

    RecordSearch(Records records) {
        this.records = records;
    }

    /// @param cursor the previous step's cursor, or empty
    public Step find(List<Partition> partitions, Start start, Query query, String cursor) {
        var ranges = records.ranges(partitions.stream().limit(MAX_PARTITIONS).toList(), start);
        int leftOut = partitions.size() - ranges.size();
        if (!cursor.isEmpty()) {
            var offsets = offsets(cursor);
            ranges.replaceAll((id, all) ->
                    new Range(Math.max(all.start(), offsets.getOrDefault(id.partition(), all.end())), all.end()));
        }
        var filter = new Filter(query);
        records.scan(ranges, filter::offer).forEach((id, rest) -> filter.next.put(id.partition(), rest.start()));
        filter.hits.sort(Comparator.comparing(Message::at));
        String next = filter.next.entrySet().stream()
                .map(position -> position.getKey() + "-" + position.getValue())
                .collect(Collectors.joining("."));
        return new Step(filter.hits, filter.count, filter.bytes, leftOut, next);
    }

    private static Map<Integer, Long> offsets(String cursor) {
        var offsets = new HashMap<Integer, Long>();
        for (String part : cursor.split("\\.", -1)) {
            var position = POSITION.matcher(part);
            if (!position.matches()) {
                throw ProblemException.invalid("The value of 'cursor' is not valid.");
            }
            offsets.put(Integer.valueOf(position.group(1)), Long.valueOf(position.group(2)));
        }
        return offsets;
    }

    private static final class Filter {
        final Query query;
        final List<Message> hits = new ArrayList<>();
        final Map<Integer, Long> next = new TreeMap<>();
        long count;
        long bytes;

        Filter(Query query) {
            this.query = query;
        }

        boolean offer(ConsumerRecord<byte[], byte[]> record) {
            if (hits.size() == MAX_HITS || bytes >= MAX_BYTES) {
                next.put(record.partition(), record.offset());
                return false;
            }
            count++;
            bytes += Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
            if (query.matches(record)) {
                hits.add(Message.of(record));
            }
            return true;
        }
    }
}
