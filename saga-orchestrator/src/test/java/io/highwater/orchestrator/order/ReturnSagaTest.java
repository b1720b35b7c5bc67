package io.highwater.orchestrator.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.inventory.ReturnStock;
import io.highwater.contracts.inventory.StockReturned;
import io.highwater.contracts.orders.CompleteReturn;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.RejectReturn;
import io.highwater.contracts.orders.ReturnRejected;
import io.highwater.contracts.payments.PaymentRefunded;
import io.highwater.contracts.payments.RefundDeclined;
import io.highwater.contracts.payments.RefundPayment;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Timing;
import io.highwater.saga.testing.Fault;
import io.highwater.saga.testing.SagaTester;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Tests the return saga's definition, whose first step is its pivot.
class ReturnSagaTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final UUID ORDER = UUID.fromString("00000000-0000-7000-8000-00000000000a");
    private static final UUID SAGA = SagaTester.SAGA_ID;

    private final SagaTester<ReturnedOrder> tester = SagaTester.of(
                    ReturnSaga.definition(Timing.DEFAULT), ORDER.toString(), new ReturnedOrder(ORDER))
            .replies(RefundPayment.class, it -> new PaymentRefunded(it.sagaId(), it.orderId(), 3998))
            .replies(
                    RefundPayment.class,
                    it -> new RefundDeclined(it.sagaId(), ORDER, "NOT_CAPTURED", "nothing was paid"))
            .replies(ReturnStock.class, it -> new StockReturned(it.sagaId(), it.orderId()))
            .replies(CompleteReturn.class, it -> new OrderReturned(it.orderId(), "alice", 3998, NOW))
            .replies(RejectReturn.class, it -> new ReturnRejected(it.orderId(), "alice", it.reason(), "", NOW));

    @Test
    void theMoneyGoesBackThenTheGoodsThenTheOrderIsReturned() {
        var outcome = tester.run();

        assertThat(outcome.messages())
                .containsExactly(
                        new RefundPayment(SAGA, ORDER), new ReturnStock(SAGA, ORDER), new CompleteReturn(SAGA, ORDER));
        assertThat(outcome.status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void withoutARefundTheOrderStaysWithItsCustomer() {
        var outcome = tester.run(new Fault.Refused("refund-payment", RefundDeclined.class));

        assertThat(outcome.messages())
                .containsExactly(
                        new RefundPayment(SAGA, ORDER),
                        new RejectReturn(SAGA, ORDER, "NOT_CAPTURED", "nothing was paid"));
        assertThat(outcome.status()).isEqualTo(SagaStatus.REJECTED);
    }

    @Test
    void nothingButARefusedRefundStopsAReturn() {
        assertThat(tester.runUnderEveryFailure())
                .filteredOn(outcome -> outcome.faults().stream()
                        .noneMatch(fault -> fault instanceof Fault.Skipped || fault instanceof Fault.SkippedTooLate))
                .allMatch(outcome -> outcome.sent(CompleteReturn.class)
                        == outcome.faults().stream().noneMatch(Fault.Refused.class::isInstance));
    }

    @Test
    void theDocsShowThisDefinition() throws IOException {
        assertThat(Files.readString(Path.of("../docs/patterns/saga.md")))
                .containsIgnoringNewLines(ReturnSaga.definition(Timing.DEFAULT).toMermaid() + "```");
    }
}
