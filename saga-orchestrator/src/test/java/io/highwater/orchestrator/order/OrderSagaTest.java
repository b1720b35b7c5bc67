package io.highwater.orchestrator.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.inventory.ReleaseStock;
import io.highwater.contracts.inventory.ReserveStock;
import io.highwater.contracts.inventory.StockLine;
import io.highwater.contracts.inventory.StockRejected;
import io.highwater.contracts.inventory.StockReleased;
import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.orders.ConfirmOrder;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.RejectOrder;
import io.highwater.contracts.orders.ShipOrder;
import io.highwater.contracts.payments.AuthorizePayment;
import io.highwater.contracts.payments.CapturePayment;
import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentDeclined;
import io.highwater.contracts.payments.PaymentVoided;
import io.highwater.contracts.payments.VoidPayment;
import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Timing;
import io.highwater.saga.testing.Fault;
import io.highwater.saga.testing.SagaTester;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Tests the order saga's definition: the command that follows each reply and each failure.
class OrderSagaTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final UUID ORDER = UUID.fromString("00000000-0000-7000-8000-00000000000a");
    private static final UUID SAGA = SagaTester.SAGA_ID;

    private final SagaTester<PlacedOrder> tester = SagaTester.of(
                    OrderSaga.definition(Timing.DEFAULT),
                    ORDER.toString(),
                    new PlacedOrder(ORDER, "alice", List.of(new OrderLine("book", 2, 1999)), 3998))
            .replies(ReserveStock.class, it -> new StockReserved(it.sagaId(), it.orderId()))
            .replies(ReserveStock.class, it -> new StockRejected(it.sagaId(), it.orderId(), "book", 2, 1))
            .replies(ReleaseStock.class, it -> new StockReleased(it.sagaId(), it.orderId()))
            .replies(AuthorizePayment.class, it -> new PaymentAuthorized(it.sagaId(), it.orderId(), 3998))
            .replies(
                    AuthorizePayment.class,
                    it -> new PaymentDeclined(it.sagaId(), ORDER, "CREDIT_EXCEEDED", "too much"))
            .replies(VoidPayment.class, it -> new PaymentVoided(it.sagaId(), it.orderId()))
            .replies(CapturePayment.class, it -> new PaymentCaptured(it.sagaId(), it.orderId(), 3998))
            .replies(CapturePayment.class, it -> new PaymentDeclined(it.sagaId(), ORDER, "AUTHORIZATION_EXPIRED", ""))
            .replies(ConfirmOrder.class, it -> new OrderConfirmed(it.orderId(), "alice", 3998, NOW))
            .replies(ShipOrder.class, it -> new OrderShipped(it.orderId(), "alice", "T-1", NOW))
            .replies(RejectOrder.class, it -> new OrderRejected(it.orderId(), "alice", it.reason(), "", NOW));

    @Test
    void aGoodOrderIsReservedPaidConfirmedAndShipped() {
        var outcome = tester.run();

        assertThat(outcome.messages())
                .containsExactly(
                        new ReserveStock(SAGA, ORDER, List.of(new StockLine("book", 2))),
                        new AuthorizePayment(SAGA, ORDER, "alice", 3998),
                        new CapturePayment(SAGA, ORDER),
                        new ConfirmOrder(SAGA, ORDER),
                        new ShipOrder(SAGA, ORDER));
        assertThat(outcome.commands())
                .extracting(Command::topic)
                .containsExactly(
                        "inventory_commands",
                        "payment_commands",
                        "payment_commands",
                        "order_commands",
                        "order_commands");
        assertThat(outcome.status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void withoutStockTheOrderIsRejectedAndNothingElseHappens() {
        var outcome = tester.run(new Fault.Refused("reserve-stock", StockRejected.class));

        assertThat(outcome.messages())
                .hasSize(2)
                .endsWith(new RejectOrder(SAGA, ORDER, "OUT_OF_STOCK", "2 of book asked for, 1 available"));
        assertThat(outcome.status()).isEqualTo(SagaStatus.REJECTED);
    }

    @Test
    void aDeclinedPaymentReleasesTheStock() {
        var outcome = tester.run(new Fault.Refused("authorize-payment", PaymentDeclined.class));

        assertThat(outcome.messages().stream().skip(2))
                .containsExactly(
                        new ReleaseStock(SAGA, ORDER), new RejectOrder(SAGA, ORDER, "CREDIT_EXCEEDED", "too much"));
    }

    @Test
    void aDeclinedCaptureVoidsThePaymentAndReleasesTheStock() {
        var outcome = tester.run(new Fault.Refused("capture-payment", PaymentDeclined.class));

        assertThat(outcome.messages().stream().skip(3))
                .containsExactly(
                        new VoidPayment(SAGA, ORDER),
                        new ReleaseStock(SAGA, ORDER),
                        new RejectOrder(SAGA, ORDER, "AUTHORIZATION_EXPIRED", ""));
        assertThat(outcome.status()).isEqualTo(SagaStatus.REJECTED);
    }

    @Test
    void whateverFailsAnOrderIsEitherShippedOrRejected() {
        assertThat(tester.runUnderEveryFailure())
                .allMatch(outcome -> outcome.sent(ShipOrder.class) != outcome.sent(RejectOrder.class))
                .noneMatch(outcome -> outcome.sent(ShipOrder.class) && outcome.sent(ReleaseStock.class));
    }

    @Test
    void theDocsShowThisDefinition() throws IOException {
        assertThat(Files.readString(Path.of("../docs/patterns/saga.md")))
                .containsIgnoringNewLines(OrderSaga.definition(Timing.DEFAULT).toMermaid() + "```");
    }
}
