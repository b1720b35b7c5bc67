package io.highwater.orchestrator.order;

import static io.highwater.contracts.Topics.INVENTORY_COMMANDS;
import static io.highwater.contracts.Topics.ORDERS_EVENTS;
import static io.highwater.contracts.Topics.PAYMENT_COMMANDS;
import static io.highwater.contracts.Topics.SAGA_REPLIES;
import static io.highwater.saga.engine.Exchange.ask;
import static io.highwater.saga.engine.Step.compensatable;
import static io.highwater.saga.engine.Step.pivot;
import static io.highwater.saga.engine.Step.retriable;

import io.highwater.contracts.inventory.InventoryReply;
import io.highwater.contracts.inventory.ReleaseStock;
import io.highwater.contracts.inventory.ReserveStock;
import io.highwater.contracts.inventory.StockLine;
import io.highwater.contracts.inventory.StockRejected;
import io.highwater.contracts.inventory.StockReleased;
import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.ConfirmOrder;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.RejectOrder;
import io.highwater.contracts.orders.ShipOrder;
import io.highwater.contracts.payments.AuthorizePayment;
import io.highwater.contracts.payments.CapturePayment;
import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentDeclined;
import io.highwater.contracts.payments.PaymentReply;
import io.highwater.contracts.payments.PaymentVoided;
import io.highwater.contracts.payments.VoidPayment;
import io.highwater.saga.engine.Exchange.Ask;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Timing;
import java.util.Objects;

/// Defines the order saga's steps and commands. To change the steps, add a version, because running sagas need this
/// one.
public final class OrderSaga {
    public static final String TYPE = "order";

    private OrderSaga() {}

    static SagaDefinition<PlacedOrder> definition(Timing timing) {
        return SagaDefinition.of(TYPE, 1, PlacedOrder.class)
                .startedBy(ORDERS_EVENTS, OrderPlaced.class, OrderParticipant::orderId, PlacedOrder::of)
                .cancelledBy(
                        ORDERS_EVENTS,
                        CancellationRequested.class,
                        OrderParticipant::orderId,
                        OrderSaga::why,
                        OrderSaga::who)
                .step(compensatable(
                        "reserve-stock",
                        ask(INVENTORY_COMMANDS, OrderSaga::reserveStock, StockReserved.class)
                                .orRefusal(StockRejected.class, OrderSaga::outOfStock)
                                .skippable(),
                        ask(INVENTORY_COMMANDS, OrderSaga::releaseStock, StockReleased.class)
                                .skippable()))
                .step(compensatable(
                        "authorize-payment",
                        ask(PAYMENT_COMMANDS, OrderSaga::authorizePayment, PaymentAuthorized.class)
                                .orRefusal(PaymentDeclined.class, OrderSaga::declined)
                                .skippable(),
                        ask(PAYMENT_COMMANDS, OrderSaga::voidPayment, PaymentVoided.class)
                                .skippable()))
                .step(pivot(
                        "capture-payment",
                        ask(PAYMENT_COMMANDS, OrderSaga::capturePayment, PaymentCaptured.class)
                                .orRefusal(PaymentDeclined.class, OrderSaga::declined)
                                .skippable()))
                .step(retriable("confirm-order", OrderParticipant.tell(OrderSaga::confirmOrder, OrderConfirmed.class)))
                .step(retriable("ship-order", OrderParticipant.tell(OrderSaga::shipOrder, OrderShipped.class)))
                .rejection(OrderParticipant.tell(OrderSaga::rejectOrder, OrderRejected.class))
                .repliesBySagaId(SAGA_REPLIES, InventoryReply.class, InventoryReply::sagaId)
                .repliesBySagaId(SAGA_REPLIES, PaymentReply.class, PaymentReply::sagaId)
                .repliesByBusinessKey(ORDERS_EVENTS, OrderEvent.class, OrderParticipant::orderId)
                .timing(timing)
                .build();
    }

    private static ReserveStock reserveStock(Ask<PlacedOrder> ask) {
        var lines = ask.data().lines().stream()
                .map(line -> new StockLine(line.sku(), line.quantity()))
                .toList();
        return new ReserveStock(ask.sagaId(), ask.data().orderId(), lines);
    }

    private static ReleaseStock releaseStock(Ask<PlacedOrder> ask) {
        return new ReleaseStock(ask.sagaId(), ask.data().orderId());
    }

    private static AuthorizePayment authorizePayment(Ask<PlacedOrder> ask) {
        var order = ask.data();
        return new AuthorizePayment(ask.sagaId(), order.orderId(), order.userId(), order.totalCents());
    }

    private static VoidPayment voidPayment(Ask<PlacedOrder> ask) {
        return new VoidPayment(ask.sagaId(), ask.data().orderId());
    }

    private static CapturePayment capturePayment(Ask<PlacedOrder> ask) {
        return new CapturePayment(ask.sagaId(), ask.data().orderId());
    }

    private static ConfirmOrder confirmOrder(Ask<PlacedOrder> ask) {
        return new ConfirmOrder(ask.sagaId(), ask.data().orderId());
    }

    private static ShipOrder shipOrder(Ask<PlacedOrder> ask) {
        return new ShipOrder(ask.sagaId(), ask.data().orderId());
    }

    private static RejectOrder rejectOrder(Ask<PlacedOrder> ask) {
        var why = ask.failure();
        return new RejectOrder(ask.sagaId(), ask.data().orderId(), why.reason(), why.detail());
    }

    private static Failure outOfStock(StockRejected rejected) {
        return new Failure(
                "OUT_OF_STOCK",
                "%s of %s asked for, %s available"
                        .formatted(rejected.requested(), rejected.sku(), rejected.available()));
    }

    private static Failure declined(PaymentDeclined declined) {
        return new Failure(declined.reason(), declined.detail());
    }

    static String why(CancellationRequested request) {
        return request.note() != null
                ? request.note()
                : "cancelled by the customer" + (request.reason().isEmpty() ? "" : ": " + request.reason());
    }

    private static String who(CancellationRequested request) {
        return Objects.requireNonNullElse(request.operator(), "");
    }
}
