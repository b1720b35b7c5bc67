package io.highwater.relay.quarantine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenRowsTest {
    private final OpenRows open = new OpenRows(2);

    @Test
    void aReceiptClosesHeldRowsAlsoAmongThoseOnlyCounted() {
        var few = new OpenRows(2);
        var held = LongStream.rangeClosed(1, 5)
                .mapToObj(number -> new OpenRows.Entry(
                        new QuarantinedRow("r" + number, "orders", "late", "k", "T", "", Instant.EPOCH, ""),
                        new TopicPartition("outbox_quarantine", 0),
                        number,
                        OptionalLong.of(number)))
                .toList();
        held.forEach(few::add);
        few.add(new Receipt("orders", "late", 4));
        assertThat(few.needsRereading()).isTrue();

        var reread = few.withReceiptsOnly();
        held.forEach(reread::add);
        reread.add(new Receipt("orders", "late", 4));

        assertThat(reread.oldest(9)).extracting(QuarantinedRow::id).containsExactly("r5");
        assertThat(reread.awaitedTopics()).containsExactly("late");
        assertThat(reread.needsRereading()).isFalse();
    }

    @Test
    void aRowThatIsQuarantinedAgainAfterItsDecisionIsOpenAgain() {
        open.add(discarded("a", 2));
        open.add(row("a", 1));
        open.add(row("a", 2));
        assertThat(open.count()).isZero();

        open.add(row("a", 3));
        open.add(row("a", 4));

        assertThat(open.count()).isOne();
        assertThat(open.awaitedTopics()).isEmpty();
    }

    @Test
    void rowsBeyondTheCapacityAreCountedUntilThereIsRoomForThem() {
        open.add(row("a", 1));
        open.add(row("b", 2));
        open.add(row("c", 3));
        assertThat(open.count()).isEqualTo(3);
        assertThat(open.oldest(9)).extracting(QuarantinedRow::id).containsExactly("a", "b");
        assertThat(open.needsRereading()).isFalse();

        open.add(discarded("a", 1));

        assertThat(open.needsRereading()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"orders, other, 0", "orders, other, 1", "returns, t, 0"})
    void rowsThatShareAnIdAreSettledOneByOne(String source, String topic, int settled) {
        var rows = List.of(row("a", 1), row("a", source, topic, 1));
        rows.forEach(open::add);
        var listed = open.oldest(9);
        assertThat(listed).extracting(QuarantinedRow::id).hasSize(2).doesNotHaveDuplicates();

        var decision = Decision.about(listed.get(settled), Decision.Action.DISCARD, "r", "olga", Instant.EPOCH);
        open.add(decision);
        var afterRestart = new OpenRows(2);
        afterRestart.add(decision);
        rows.forEach(afterRestart::add);

        assertThat(open.oldest(9)).containsExactly(listed.get(1 - settled)).isEqualTo(afterRestart.oldest(9));
    }

    @Test
    void aDecisionOfARelayThatCouldNotReadTheTopicHolds() {
        open.add(Decision.about(row("a", "orders", "", 1).row(), Decision.Action.DISCARD, "r", "olga", Instant.EPOCH));

        open.add(row("a", "orders", "t", 1));
        open.add(row("a", "returns", "t", 1));

        assertThat(open.oldest(9)).extracting(QuarantinedRow::source).containsExactly("returns");
    }

    private static OpenRows.Entry row(String id, long second) {
        return row(id, "orders", "t", second);
    }

    private static OpenRows.Entry row(String id, String source, String topic, long second) {
        var row = new QuarantinedRow(id, source, topic, "k", "T.v1", "", Instant.ofEpochSecond(second), "{}");
        return new OpenRows.Entry(row, new TopicPartition("outbox_quarantine", 0), second, OptionalLong.empty());
    }

    private static Decision discarded(String id, long second) {
        return new Decision(id, Decision.Action.DISCARD, "r", "olga", Instant.EPOCH, Instant.ofEpochSecond(second));
    }
}
