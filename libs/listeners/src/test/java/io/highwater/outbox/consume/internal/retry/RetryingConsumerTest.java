package io.highwater.outbox.consume.internal.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.util.Assert;
import org.springframework.util.backoff.FixedBackOff;

/// The test acts as the listener container, with a simulated clock.
class RetryingConsumerTest {
    private static final TopicPartition FIRST = new TopicPartition("notes", 0);
    private static final TopicPartition SECOND = new TopicPartition("notes", 1);
    private static final List<TopicPartition> BOTH = List.of(FIRST, SECOND);
    private static final int POLL_RECORDS = 10;

    /// Capacity for 50 records.
    private static final int BUFFER_BYTES = 30_000;

    private final Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> logs =
            Map.of(FIRST, new ArrayList<>(), SECOND, new ArrayList<>());
    private final Map<TopicPartition, Long> committed = new HashMap<>(Map.of(FIRST, 0L, SECOND, 0L));
    private final Map<TopicPartition, OffsetAndMetadata> acknowledged = new HashMap<>();
    private final Set<ConsumerRecord<byte[], byte[]>> finished = new LinkedHashSet<>();
    private final AtomicLong nowMs = new AtomicLong();
    private final RetryQueues queues = new RetryQueues(BUFFER_BYTES, () -> nowMs.get() * 1_000_000);

    /// The number of handler calls after which a batch ends early.
    private int maxCalls = Integer.MAX_VALUE;

    private long callMs;
    private ConsumerRebalanceListener rebalances;
    private Consumer<byte[], byte[]> consumer = start();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 30);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keysKeepTheirOrderAndNoCommitPassesAnUnfinishedRecord(long seed) {
        var random = new Random(seed);
        BOTH.forEach(partition -> random.ints(200, 0, 8).forEach(key -> append(partition, key)));

        for (var step = 0; step < 300; step++) {
            switch (random.nextInt(40)) {
                case 0 -> kill();
                case 1 -> assign(consumer, BOTH);
                case 2 -> assign(consumer, List.of(BOTH.get(random.nextInt(2))));
                case 3, 4, 5, 6, 7, 8 -> commit();
                default -> {
                    var batch = poll();
                    if (random.nextInt(10) == 0) {
                        commit(); // as a container does after a rebalance
                    }
                    maxCalls = random.nextBoolean() ? 1 + random.nextInt(POLL_RECORDS) : Integer.MAX_VALUE;
                    callMs = random.nextInt(5) == 0 ? 600 : 0;
                    handle(batch, _ -> random.nextInt(4) == 0);
                }
            }
        }
        assign(consumer, BOTH);
        run(400, _ -> false);

        assertThat(committed).isEqualTo(Map.of(FIRST, 200L, SECOND, 200L));
        assertThat(finished.stream()
                        .collect(Collectors.groupingBy(RecordKey::of))
                        .values())
                .allSatisfy(ofKey ->
                        assertThat(ofKey).extracting(ConsumerRecord::offset).isSorted());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 20, 21, 22})
    void aBacklogOfQuickRecordsWaitsForFewSlowFailures(int earlierPolls) {
        IntStream.range(0, 10).forEach(key -> append(FIRST, key));
        maxCalls = 1;
        callMs = 1_200;
        run(earlierPolls, _ -> true);
        IntStream.range(0, 500).forEach(key -> append(SECOND, key));
        var sentMs = nowMs.get();

        while (finished.size() < 500 && nowMs.get() < sentMs + 6_000) {
            var batch = poll();
            var isSlow = batch.partitions().contains(FIRST);
            maxCalls = isSlow ? 1 : POLL_RECORDS;
            callMs = isSlow ? 1_200 : 0;
            handle(batch, _ -> isSlow);
        }

        assertThat(finished).hasSize(500);
    }

    @Test
    void slowPartitionsTakeTurnsAndEachKeepsItsOrderAndOnePollInMemory() {
        BOTH.forEach(partition -> IntStream.range(0, 100).forEach(number -> append(partition, number % 3)));
        maxCalls = 2;
        callMs = 600;

        run(21, _ -> false);

        assertThat(finished).as("no poll was empty").hasSize(42);
        assertThat(committed.values()).allMatch(offset -> offset >= 16);
        assertThat(committed.get(FIRST) + committed.get(SECOND)).isEqualTo(42);
        assertThat(finished)
                .filteredOn(record -> record.partition() == 0)
                .extracting(ConsumerRecord::offset)
                .isSorted();
        assertThat(queues.lag("readers", "notes")).isBetween(1, 2 * POLL_RECORDS);
        assertThat(queues.size("readers", "notes")).isZero();
    }

    @Test
    void aCommitWithoutOffsetsStaysBeforeAWaitingRecord() {
        IntStream.range(0, 3).forEach(key -> append(FIRST, key));
        handle(poll(), record -> record.offset() == 1);

        consumer.commitSync();

        assertThat(committed).containsEntry(FIRST, 1L);
    }

    @Test
    void onlyThePartitionThatFillsTheBufferPauses() {
        IntStream.range(0, 1_000).forEach(key -> append(FIRST, key));
        run(200, _ -> true);
        append(SECOND, 0);
        run(100, _ -> true);
        append(SECOND, 1);

        run(100, record -> record.partition() == 0 || record.offset() == 0);

        assertThat(finished).containsExactly(logs.get(SECOND).getLast());
        assertThat(queues.size("readers", "notes")).isBetween(50, 50 + POLL_RECORDS);
        assertThat(queues.waitingFor()).singleElement().asString().contains("readers", "notes-0");
        run(400, _ -> false);
        assertThat(committed).isEqualTo(Map.of(FIRST, 1_000L, SECOND, 2L));
        assertThat(queues.waitingFor()).isEmpty();
    }

    @Test
    void aRetryWaitsForItsTimeAndForTheEndOfAPause() {
        append(FIRST, 0);
        handle(poll(), _ -> true);
        assertThat(poll()).isEmpty();

        nowMs.addAndGet(1_000);
        consumer.pause(List.of(FIRST));
        assertThat(poll()).isEmpty();

        consumer.resume(List.of(FIRST));
        assertThat(poll()).containsExactlyElementsOf(logs.get(FIRST));
    }

    @Test
    void aRetryThatTheContainerHasDroppedComesAgainAndOneThatItHasFilteredDoesNot() {
        append(FIRST, 0);
        append(FIRST, 0);
        handle(poll(), _ -> true);
        nowMs.addAndGet(1_000);
        poll();

        queue().redeliver();

        assertThat(poll()).isEmpty();
        nowMs.addAndGet(1_000);
        assertThat(poll()).containsExactly(logs.get(FIRST).getFirst());
        assertThat(poll()).containsExactly(logs.get(FIRST).getLast());
    }

    @Test
    void aRevocationEndsTheRetriesEvenIfThePartitionComesBackAtOnce() {
        append(FIRST, 0);
        append(FIRST, 0);
        handle(poll(), _ -> true);
        nowMs.addAndGet(1_000);
        poll(); // The container retains this retry in an outage, and drops it at the revocation.

        rebalances.onPartitionsRevoked(BOTH);
        commit();
        assign(consumer, BOTH);

        assertThat(poll()).containsExactlyElementsOf(logs.get(FIRST));
    }

    private void run(int polls, Predicate<ConsumerRecord<?, ?>> fails) {
        IntStream.range(0, polls).forEach(_ -> handle(poll(), fails));
        commit();
    }

    private ConsumerRecords<byte[], byte[]> poll() {
        nowMs.addAndGet(10);
        return consumer.poll(Duration.ofSeconds(1));
    }

    /// Acknowledges all records, as the container does.
    private void handle(ConsumerRecords<byte[], byte[]> batch, Predicate<ConsumerRecord<?, ?>> fails) {
        var failed = new HashMap<RecordKey, ConsumerRecord<?, ?>>();
        var unfinished = new ArrayList<ConsumerRecord<?, ?>>();
        var calls = 0;
        for (var record : batch) {
            if (failed.containsKey(RecordKey.of(record)) || calls++ >= maxCalls) {
                unfinished.add(record);
            } else if (fails.test(record)) {
                failed.putIfAbsent(RecordKey.of(record), record);
                unfinished.add(record);
            } else {
                finished.add(record);
            }
            acknowledged.merge(
                    RecordKey.partitionOf(record),
                    new OffsetAndMetadata(record.offset() + 1),
                    BinaryOperator.maxBy(Comparator.comparingLong(OffsetAndMetadata::offset)));
        }
        nowMs.addAndGet(callMs * Math.min(calls, maxCalls));
        queue().completeExcept(batch.partitions(), unfinished, failed.values());
        for (var record : failed.values()) {
            var waiting = queue().find(record).orElseThrow();
            queue().postpone(waiting, waiting.fail(() -> new FixedBackOff(100)));
        }
    }

    private void commit() {
        consumer.commitSync(Map.copyOf(acknowledged));
        acknowledged.clear();
        committed.forEach((partition, offset) ->
                assertThat(logs.get(partition).subList(0, offset.intValue())).allMatch(finished::contains));
    }

    private void kill() {
        acknowledged.clear();
        consumer.close();
        consumer = start();
    }

    private Consumer<byte[], byte[]> start() {
        var started = queues.addTo(new Client(), "readers", POLL_RECORDS);
        started.subscribe(List.of("notes"), new ConsumerAwareRebalanceListener() {});
        assign(started, BOTH);
        return started;
    }

    /// Simulates an eager rebalance whose commit has failed.
    private void assign(Consumer<?, ?> member, List<TopicPartition> partitions) {
        rebalances.onPartitionsRevoked(member.assignment());
        member.assign(partitions);
        partitions.forEach(partition -> member.seek(partition, committed.get(partition)));
        rebalances.onPartitionsAssigned(partitions);
    }

    private RetryQueue queue() {
        return ((RetryingConsumer) consumer).retryQueue();
    }

    private void append(TopicPartition partition, int key) {
        var log = logs.get(partition);
        log.add(new ConsumerRecord<>(
                "notes",
                partition.partition(),
                log.size(),
                ByteBuffer.allocate(4).putInt(key).array(),
                null));
    }

    private final class Client extends MockConsumer<byte[], byte[]> {
        Client() {
            super("earliest");
        }

        @Override
        public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            assignment().stream()
                    .filter(partition -> !paused().contains(partition))
                    .flatMap(partition -> logs.get(partition).stream()
                            .skip(position(partition))
                            .limit(POLL_RECORDS))
                    .forEach(this::addRecord);
            return super.poll(timeout);
        }

        @Override
        public void subscribe(Collection<String> topics, ConsumerRebalanceListener listener) {
            rebalances = listener;
        }

        /// Throws for an unassigned partition, like the real client.
        @Override
        public synchronized long position(TopicPartition partition, Duration timeout) {
            Assert.state(assignment().contains(partition), "not assigned");
            return position(partition);
        }

        @Override
        public synchronized void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
            offsets.forEach((partition, offset) -> committed.put(partition, offset.offset()));
        }
    }
}
