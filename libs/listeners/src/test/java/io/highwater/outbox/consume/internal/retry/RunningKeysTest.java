package io.highwater.outbox.consume.internal.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The test acts as both the consumer and the workers of a [RetryQueue], with a simulated clock.
class RunningKeysTest {
    private static final TopicPartition PARTITION = new TopicPartition("notes", 0);
    private static final int POLL_RECORDS = 5;
    private static final int WORKERS = 4;

    private final AtomicLong nowMs = new AtomicLong();
    private final RetryQueue queue = new RetryQueue(Long.MAX_VALUE, POLL_RECORDS, nowMs::get);

    /// The key at each offset.
    private final List<Integer> log = new ArrayList<>();

    private final List<List<ConsumerRecord<?, ?>>> running = new ArrayList<>();
    private final Set<Long> finished = new HashSet<>();
    private int position;
    private int committed;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aKeyRunsOnceAtATimeInOrderAndNoCommitPassesAnUnfinishedRecord(long seed) {
        var random = new Random(seed);
        random.ints(150, 0, 8).forEach(log::add);

        for (var step = 0; committed < log.size(); step++) {
            assertThat(step).as("steps until all are committed").isLessThan(10_000);
            nowMs.addAndGet(10);
            switch (random.nextInt(step < 500 ? 12 : 10)) {
                case 0, 1 -> fetch();
                case 2, 3, 4 -> start();
                case 5, 6, 7, 8 -> endAny(random);
                case 9 -> commit();
                case 10 -> position = committed; // a seek
                default -> {
                    queue.revoke(List.of(PARTITION));
                    position = committed;
                }
            }
        }

        assertThat(finished).hasSameSizeAs(log);
    }

    @Test
    void aKeyWithManyRecordsTakesTurnsWithTheOthers() {
        log.addAll(List.of(0, 0, 0, 1));
        fetch();
        start();
        nowMs.addAndGet(10);
        end(running.removeFirst(), 1);

        start();

        assertThat(running.getFirst().getFirst().key()).isEqualTo(new byte[] {1});
    }

    private void fetch() {
        var records = IntStream.range(position, Math.min(position + POLL_RECORDS, log.size()))
                .mapToObj(offset -> new ConsumerRecord<>(
                        "notes", 0, offset, new byte[] {log.get(offset).byteValue()}, "text"))
                .toList();
        queue.enqueue(PARTITION, records);
        position += records.size();
    }

    private void start() {
        var records = running.size() < WORKERS ? queue.startKey(Set.of(PARTITION)) : List.<ConsumerRecord<?, ?>>of();
        if (!records.isEmpty()) {
            var key = records.getFirst().key();
            assertThat(running).noneMatch(other -> other.getFirst().key().equals(key));
            running.add(records);
        }
    }

    private void endAny(Random random) {
        if (!running.isEmpty()) {
            var records = running.remove(random.nextInt(running.size()));
            end(records, random.nextInt(records.size() + 1));
        }
    }

    /// Ends a key's run. A `finishedCount` of 0 means that the first record has failed.
    private void end(List<ConsumerRecord<?, ?>> records, int finishedCount) {
        for (var record : records.subList(0, finishedCount)) {
            assertThat(LongStream.range(0, record.offset()))
                    .filteredOn(offset -> log.get(offset.intValue()).equals(record.key()))
                    .allMatch(finished::contains);
            finished.add(record.offset());
            queue.completeRecord(record);
        }
        var key = RecordKey.of(records.getFirst());
        if (finishedCount == 0) {
            queue.postponeKey(key, 100);
        }
        queue.endKey(key);
    }

    private void commit() {
        committed = (int) queue.committableOffset(PARTITION, position);
        assertThat(LongStream.range(0, committed)).allMatch(finished::contains);
    }
}
