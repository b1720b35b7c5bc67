package io.highwater.listeners.internal.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.listeners.internal.retry.NackException;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.retry.RecordFailure.Kind;
import io.highwater.listeners.internal.retry.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.OptimisticLockingFailureException;

/// The test acts as a consumer and its workers, through a seeded mix of failures, pauses, seeks, rebalances and kills.
@Tag("full")
class KeyQueueSimulationTest {
    private static final List<TopicPartition> PARTITIONS =
            List.of(new TopicPartition("notes", 0), new TopicPartition("notes", 1));
    private static final int RECORDS = 120;
    private static final int POLL_RECORDS = 10;

    /// The key at each offset, which is the same in both partitions.
    private final List<Integer> keys = new ArrayList<>();

    private final List<BitSet> finished = List.of(new BitSet(), new BitSet());
    private final int[] positions = new int[2];
    private final int[] committed = new int[2];
    private final List<Turn> running = new ArrayList<>();
    private KeyQueue.Limits limits;
    private KeyQueue queue;
    private Random random;
    private long nowNs;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("listener.seeds", 1) * 200);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aKeyRunsOnceAtATimeInOrderAndNoCommitPassesAnUnfinishedRecord(long seed) {
        random = new Random(seed);
        random.ints(RECORDS, 0, 8).forEach(keys::add);
        limits = new KeyQueue.Limits(random.nextBoolean() ? 1 : 4, random.nextBoolean() ? 1 : 5, 30_000);
        kill();

        for (var step = 0; committed[0] + committed[1] < 2 * RECORDS; step++) {
            assertThat(step).as("steps until all are committed").isLessThan(20_000);
            var isStormy = step < 1_500;
            var partition = random.nextInt(2);
            nowNs += Duration.ofMillis(random.nextInt(1_000)).toNanos();
            switch (random.nextInt(isStormy ? 104 : 100)) {
                case 100 -> positions[partition] = random.nextInt(positions[partition] + 1);
                case 101 -> revoke(partition);
                case 102 -> queue.pause(List.of(PARTITIONS.get(partition)));
                case 103 -> kill();
                default -> act(partition, isStormy);
            }
        }
    }

    private void act(int partition, boolean isStormy) {
        switch (random.nextInt(10)) {
            case 0 -> fetch(partition);
            case 1 -> commit(partition);
            case 2, 3, 4, 5 -> start();
            default -> endAny(isStormy);
        }
    }

    private void fetch(int partition) {
        queue.assign(Set.copyOf(PARTITIONS), Set.of());
        if (!queue.full().contains(PARTITIONS.get(partition))) {
            var end = Math.min(positions[partition] + POLL_RECORDS, RECORDS);
            queue.add(IntStream.range(positions[partition], end)
                    .mapToObj(offset -> new ConsumerRecord<>(
                            "notes",
                            partition,
                            offset,
                            new byte[] {keys.get(offset).byteValue()},
                            new byte[0]))
                    .toList());
            positions[partition] = end;
        }
        assertThat(queue.size("notes")).as("records in memory").isLessThanOrEqualTo(2 * 50 + 2 * POLL_RECORDS);
    }

    private void start() {
        var isDue = queue.nextDueNs() <= nowNs;
        var next = queue.next(nowNs);
        assertThat(next.filter(turn -> !turn.isTrial()).isPresent())
                .as("a turn, as announced")
                .isEqualTo(isDue);
        next.ifPresent(turn -> {
            assertThat(running.stream()
                            .flatMap(other -> other.queued().stream())
                            .map(queued -> queued.key))
                    .noneMatch(key -> turn.queued().stream().anyMatch(queued -> queued.key.equals(key)));
            running.add(turn);
            assertThat(running).hasSizeLessThanOrEqualTo(limits.workers());
        });
    }

    private void endAny(boolean mayFail) {
        if (running.isEmpty()) {
            return;
        }
        var turn = running.remove(random.nextInt(running.size()));
        if (!mayFail || random.nextInt(3) > 0) {
            finish(turn, random.nextInt(5) > 0);
        } else if (queue.failed(turn, anyFailure(), nowNs) == KeyQueue.Verdict.DEAD_LETTER) {
            if (random.nextBoolean()) {
                finish(turn, false);
            } else {
                queue.postpone(turn, Duration.ofSeconds(5), nowNs);
            }
        }
    }

    private RecordFailure anyFailure() {
        var causes = List.of(
                new IllegalStateException(),
                new OptimisticLockingFailureException("stale"),
                new NackException(Duration.ofSeconds(1)));
        var kinds = Kind.values();
        return new RecordFailure(kinds[random.nextInt(kinds.length)], causes.get(random.nextInt(causes.size())));
    }

    private void finish(Turn turn, boolean hasSucceeded) {
        for (var record : turn.records()) {
            var offset = (int) record.offset();
            var done = finished.get(record.partition());
            assertThat(IntStream.range(0, offset)
                            .filter(earlier -> keys.get(earlier).equals(keys.get(offset))))
                    .as("the earlier records of the key")
                    .allMatch(done::get);
            done.set(offset);
        }
        queue.finished(turn, hasSucceeded, nowNs);
    }

    private void commit(int partition) {
        committed[partition] = (int) queue.finishedOffset(PARTITIONS.get(partition), positions[partition])
                .offset();
        assertThat(finished.get(partition).nextClearBit(0)).isGreaterThanOrEqualTo(committed[partition]);
    }

    /// The partition comes back at once, while its turns still run.
    private void revoke(int partition) {
        queue.revoke(List.of(PARTITIONS.get(partition)));
        positions[partition] = committed[partition];
    }

    private void kill() {
        running.clear();
        queue = new KeyQueue(limits, new RetryPolicy(2), _ -> "");
        System.arraycopy(committed, 0, positions, 0, 2);
    }
}
