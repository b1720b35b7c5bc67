package io.highwater.relay.backfill;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.router.internal.OutboxRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests backfills against in-memory topics. A row's number is both its id and its time.
class BackfillDeduplicatorTest {
    private final List<List<OutboxRow>> partitions = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    private final Set<String> warned = new HashSet<>();
    private Instant wholeAfter = Instant.MAX;

    @Test
    void aTopicFarLongerThanTheWindowGetsOnlyItsMissingRows() {
        var rows = rows(new Random(1), 5_000, 500);
        var committed = new ArrayList<>(rows.subList(0, 4_900));
        for (var from = 0; from < committed.size(); from += 10) {
            Collections.shuffle(committed.subList(from, from + 10), new Random(from));
        }
        committed.forEach(this::send);

        assertThat(heal(rows, 100, false)).isEqualTo(rows.subList(4_900, 5_000));
        assertThat(warned).isEmpty();
    }

    @Test
    void manyExpiredRowsRepeatNoRowOfAnotherKey() {
        var rows = rows(new Random(1), 1_000, Integer.MAX_VALUE);
        rows.stream().skip(300).forEach(this::send);

        assertThat(heal(rows, 100, false)).isEqualTo(rows.subList(0, 300));
    }

    @Test
    void aRowThatCommittedLateRepeatsNoOther() {
        var rows = rows(new Random(1), 3, 1);
        send(rows.get(0));
        send(rows.get(2));
        wholeAfter = rows.getFirst().created();

        assertThat(heal(rows, 100, false)).containsExactly(rows.get(1));
    }

    @Test
    void eachKeyEndsWithItsLastRowWhateverWasDroppedAndWhereverAHealStopped() {
        for (var seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            var rows = rows(random, 100, 1 + random.nextInt(40));
            var capacity = 4 + random.nextInt(150);
            partitions.forEach(List::clear);
            rows.stream()
                    .limit(random.nextInt(101))
                    .filter(_ -> random.nextInt(4) > 0)
                    .forEach(this::send);

            var interruptions = random.nextInt(3);
            for (var turn = 0; turn <= interruptions; turn++) {
                heal(turn < interruptions ? rows.subList(0, random.nextInt(100)) : rows, capacity, turn > 0);
            }

            var topic = partitions.stream().flatMap(List::stream).toList();
            assertThat(Set.copyOf(topic)).as("seed %s", seed).hasSameSizeAs(rows);
            assertThat(lastByKey(topic)).as("seed %s", seed).isEqualTo(lastByKey(rows));
        }
    }

    private List<OutboxRow> heal(List<OutboxRow> rows, int capacity, boolean followsHeal) {
        try (var sent = new BackfillDeduplicator(new InMemory(), capacity, followsHeal)) {
            var missing = rows.stream().filter(row -> !sent.contains(row)).toList();
            missing.forEach(this::send);
            return missing;
        }
    }

    private void send(OutboxRow row) {
        partitions.get(Math.floorMod(row.key().hashCode(), partitions.size())).add(row);
    }

    private static Map<String, String> lastByKey(List<OutboxRow> rows) {
        return rows.stream().collect(Collectors.toMap(OutboxRow::key, OutboxRow::id, (_, later) -> later));
    }

    private static List<OutboxRow> rows(Random random, int count, int keys) {
        return IntStream.range(0, count)
                .mapToObj(n -> new OutboxRow(
                        Integer.toString(n),
                        "t",
                        "k" + random.nextInt(keys),
                        "T",
                        "/s",
                        null,
                        "{}",
                        Instant.ofEpochSecond(n),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null))
                .toList();
    }

    private final class InMemory implements SentRecordReader {
        @Override
        public Topic open(String topic, Instant from) {
            return new Topic(partitions.stream().map(InMemory::reading).toList(), wholeAfter);
        }

        private static Partition reading(List<OutboxRow> rows) {
            var next = new AtomicInteger();
            return most -> IntStream.range(next.get(), Math.min(next.addAndGet(most), rows.size()))
                    .mapToObj(offset ->
                            new Sent(rows.get(offset).id(), rows.get(offset).created(), offset))
                    .toList();
        }

        @Override
        public void mayRepeat(String topic, String why) {
            warned.add(topic);
        }

        @Override
        public void close() {}
    }
}
