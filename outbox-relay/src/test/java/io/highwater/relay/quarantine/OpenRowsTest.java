package io.highwater.relay.quarantine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class OpenRowsTest {
    private final OpenRows open = new OpenRows(2);

    @Test
    void aRowThatIsQuarantinedAgainAfterItsDecisionIsOpenAgain() {
        open.add(discarded("a", 2));
        open.add(row("a", 1));
        open.add(row("a", 2));
        assertThat(open.count()).isZero();

        open.add(row("a", 3));
        open.add(row("a", 4));

        assertThat(open.count()).isOne();
    }

    @Test
    void rowsBeyondTheCapacityAreCountedUntilThereIsRoomForThem() {
        open.add(row("a", 1));
        open.add(row("b", 2));
        open.add(row("c", 3));
        assertThat(open.count()).isEqualTo(3);
        assertThat(open.oldest(9)).extracting(QuarantinedRow::id).containsExactly("a", "b");
        assertThat(open.hasRoomForCounted()).isFalse();

        open.add(discarded("a", 1));

        assertThat(open.hasRoomForCounted()).isTrue();
    }

    private static OpenRows.Entry row(String id, long second) {
        var row = new QuarantinedRow(id, "orders", "t", "k", "T.v1", "", Instant.ofEpochSecond(second), "{}");
        return new OpenRows.Entry(row, new TopicPartition("outbox_quarantine", 0), second);
    }

    private static Decision discarded(String id, long second) {
        return new Decision(id, Decision.Action.DISCARD, "r", "olga", Instant.EPOCH, Instant.ofEpochSecond(second));
    }
}
