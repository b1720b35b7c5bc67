package io.highwater.orchestrator.order;

import static java.time.Instant.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.courier.Courier;
import io.highwater.contracts.inventory.ReleaseStock;
import io.highwater.contracts.inventory.ReserveStock;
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
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Timing;
import io.highwater.saga.testing.Fault;
import io.highwater.saga.testing.SagaTester;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the tutorial's saga step without a broker or a database.
class OrderSagaWithCourierTest {
    private static final UUID SAGA = SagaTester.SAGA_ID;
    private static final UUID ORDER = new UUID(0, 1);

    private final SagaTester<PlacedOrder> tester = SagaTester.of(
                    OrderSagaWithCourier.definition(Timing.DEFAULT),
                    ORDER.toString(),
                    new PlacedOrder(ORDER, "alice", List.of(new OrderLine("book", 1, 1999)), 1999))
            .replies(Courier.Book.class, _ -> new Courier.Booked(ORDER))
            .replies(Courier.Book.class, _ -> new Courier.Refused(ORDER, "too many pieces"))
            .replies(Courier.Cancel.class, _ -> new Courier.Cancelled(ORDER))
            .replies(ReserveStock.class, _ -> new StockReserved(SAGA, ORDER))
            .replies(ReserveStock.class, _ -> new StockRejected(SAGA, ORDER, "book", 1, 0))
            .replies(ReleaseStock.class, _ -> new StockReleased(SAGA, ORDER))
            .replies(AuthorizePayment.class, _ -> new PaymentAuthorized(SAGA, ORDER, 1999))
            .replies(AuthorizePayment.class, _ -> new PaymentDeclined(SAGA, ORDER, "CREDIT_EXCEEDED", ""))
            .replies(VoidPayment.class, _ -> new PaymentVoided(SAGA, ORDER))
            .replies(CapturePayment.class, _ -> new PaymentCaptured(SAGA, ORDER, 1999))
            .replies(CapturePayment.class, _ -> new PaymentDeclined(SAGA, ORDER, "NOT_AUTHORIZED", ""))
            .replies(ConfirmOrder.class, _ -> new OrderConfirmed(ORDER, "alice", 1999, EPOCH))
            .replies(ShipOrder.class, _ -> new OrderShipped(ORDER, "alice", "HW1", EPOCH))
            .replies(RejectOrder.class, it -> new OrderRejected(ORDER, "alice", it.reason(), it.detail(), EPOCH));

    @Tag("full")
    @Test
    void aCourierStaysBookedExactlyIfTheOrderIsShipped() {
        for (var outcome : tester.runUnderEveryFailure()) {
            boolean refused = outcome.failure().reason().equals("NO_COURIER");
            boolean booked = outcome.sent(Courier.Book.class) && !refused && !outcome.sent(Courier.Cancel.class);

            assertThat(booked).as("%s", outcome).isEqualTo(outcome.sent(ShipOrder.class));
        }
    }

    @Test
    void withoutACourierTheStockIsReleasedAndNobodyPays() {
        var outcome = tester.run(new Fault.Refused("book-courier", Courier.Refused.class));

        assertThat(outcome.status()).isEqualTo(SagaStatus.REJECTED);
        assertThat(outcome.messages())
                .hasExactlyElementsOfTypes(
                        ReserveStock.class, Courier.Book.class, ReleaseStock.class, RejectOrder.class);
    }
}
