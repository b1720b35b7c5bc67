package io.highwater.broker.core.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ShareCoordinatorTest {
    private static final SharePartitionKey KEY = new SharePartitionKey("queue", new Uuid(1, 2), 0);

    private final Budget memory = new Budget(5_000, Usage.UNWATCHED);
    private final ShareCoordinator coordinator = new ShareCoordinator(memory);

    @BeforeEach
    void consumeTenRecords() {
        ask(new StateRequest.Initialize(2, -1));
        ask(new StateRequest.Read(5));
        assertThat(write(10, 0)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void anInitializationThatComesAgainOrLateUndoesNothing() {
        assertThat(ask(new StateRequest.Initialize(2, -1)).error()).isEqualTo(ErrorCode.NONE);
        assertThat(ask(new StateRequest.Initialize(1, -1)).error()).isEqualTo(ErrorCode.FENCED_STATE_EPOCH);

        assertThat(ask(new StateRequest.Summarize()).state().startOffset()).isEqualTo(10);
    }

    @Test
    void aLeaderIsFencedByItsSuccessor() {
        ask(new StateRequest.Read(6));

        assertThat(write(20, 0)).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
        assertThat(ask(new StateRequest.Read(5)).error()).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
    }

    @Test
    void aLeaderIsFencedByANewGroupOfTheSameNameAndEpoch() {
        ask(new StateRequest.Delete());
        assertThat(memory.heldBy(Budget.ANONYMOUS)).isZero();
        assertThat(write(20, 0)).isEqualTo(ErrorCode.INVALID_REQUEST);

        ask(new StateRequest.Initialize(2, 0));

        assertThat(write(20, 0)).isEqualTo(ErrorCode.FENCED_STATE_EPOCH);
    }

    @Test
    void aFullMemoryRefusesOnlyWhatIsScattered() {
        memory.add("other", 5_000);

        assertThat(write(10, 100)).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(write(300, 3)).isEqualTo(ErrorCode.NONE);
    }

    private ErrorCode write(long start, int scattered) {
        var batches = LongStream.iterate(start + 1, offset -> offset + 2)
                .limit(scattered)
                .mapToObj(offset -> new StateBatch(offset, offset, StateBatch.ACKNOWLEDGED, (short) 1))
                .toList();
        return ask(new StateRequest.Write(new ShareState(2, 5, start, scattered, batches)))
                .error();
    }

    private StateResult ask(StateRequest request) {
        var decision = coordinator.decide(KEY, request);
        decision.record().ifPresent(coordinator::replay);
        return decision.result();
    }
}
