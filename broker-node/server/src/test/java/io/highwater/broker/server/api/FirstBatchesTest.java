package io.highwater.broker.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.wire.Namespace;
import io.highwater.broker.server.runtime.partition.AppendOutcome;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FirstBatchesTest {
    @Test
    void aRefusalIsForgottenAfterAMinuteAlsoWhenNoOtherProducerBegins() {
        var budget = Budget.unlimited();
        var firstBatches = new FirstBatches(budget);
        var producer = new FirstBatches.Producer(Namespace.ROOT, 1, 0, 7, (short) 0);
        var refusal = AppendOutcome.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER, "");

        firstBatches.note(producer, "shop", CompletableFuture.completedFuture(refusal), 0);

        assertThat(firstBatches.awaitsFirst(producer, 60_000)).isTrue();
        assertThat(firstBatches.awaitsFirst(producer, 60_001)).isFalse();
        assertThat(budget.heldBy("shop")).isZero();
    }
}
