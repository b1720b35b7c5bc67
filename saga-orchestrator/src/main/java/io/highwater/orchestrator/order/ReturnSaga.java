package io.highwater.orchestrator.order;

import static io.highwater.contracts.Topics.INVENTORY_COMMANDS;
import static io.highwater.contracts.Topics.ORDERS_EVENTS;
import static io.highwater.contracts.Topics.PAYMENT_COMMANDS;
import static io.highwater.contracts.Topics.SAGA_REPLIES;
import static io.highwater.saga.engine.Exchange.ask;
import static io.highwater.saga.engine.Step.pivot;
import static io.highwater.saga.engine.Step.retriable;

import io.highwater.contracts.inventory.InventoryReply;
import io.highwater.contracts.inventory.ReturnStock;
import io.highwater.contracts.inventory.StockReturned;
import io.highwater.contracts.orders.CompleteReturn;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.RejectReturn;
import io.highwater.contracts.orders.ReturnRejected;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.contracts.payments.PaymentRefunded;
import io.highwater.contracts.payments.PaymentReply;
import io.highwater.contracts.payments.RefundDeclined;
import io.highwater.contracts.payments.RefundPayment;
import io.highwater.saga.engine.Exchange.Ask;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Timing;

/// Defines the saga that refunds and restocks a returned order. The refund is its first step and its pivot, so later
/// steps are retried and never compensated.
public final class ReturnSaga {
    public static final String TYPE = "return";

    private ReturnSaga() {}

    static SagaDefinition<ReturnedOrder> definition(Timing timing) {
        return SagaDefinition.of(TYPE, 1, ReturnedOrder.class)
                .startedBy(
                        ORDERS_EVENTS,
                        ReturnRequested.class,
                        OrderParticipant::orderId,
                        it -> new ReturnedOrder(it.orderId()))
                .step(pivot(
                        "refund-payment",
                        ask(PAYMENT_COMMANDS, ReturnSaga::refundPayment, PaymentRefunded.class)
                                .orRefusal(RefundDeclined.class, ReturnSaga::declined)
                                .skippable()))
                .step(retriable(
                        "return-stock",
                        ask(INVENTORY_COMMANDS, ReturnSaga::returnStock, StockReturned.class)
                                .skippable()))
                .step(retriable(
                        "complete-return", OrderParticipant.tell(ReturnSaga::completeReturn, OrderReturned.class)))
                .rejection(OrderParticipant.tell(ReturnSaga::rejectReturn, ReturnRejected.class))
                .repliesBySagaId(SAGA_REPLIES, InventoryReply.class, InventoryReply::sagaId)
                .repliesBySagaId(SAGA_REPLIES, PaymentReply.class, PaymentReply::sagaId)
                .repliesByBusinessKey(ORDERS_EVENTS, OrderEvent.class, OrderParticipant::orderId)
                .timing(timing)
                .build();
    }

    private static RefundPayment refundPayment(Ask<ReturnedOrder> ask) {
        return new RefundPayment(ask.sagaId(), ask.data().orderId());
    }

    private static ReturnStock returnStock(Ask<ReturnedOrder> ask) {
        return new ReturnStock(ask.sagaId(), ask.data().orderId());
    }

    private static CompleteReturn completeReturn(Ask<ReturnedOrder> ask) {
        return new CompleteReturn(ask.sagaId(), ask.data().orderId());
    }

    private static RejectReturn rejectReturn(Ask<ReturnedOrder> ask) {
        var why = ask.failure();
        return new RejectReturn(ask.sagaId(), ask.data().orderId(), why.reason(), why.detail());
    }

    private static Failure declined(RefundDeclined declined) {
        return new Failure(declined.reason(), declined.detail());
    }
}
