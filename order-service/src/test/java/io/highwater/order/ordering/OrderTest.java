package io.highwater.order.ordering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.order.ordering.RequestResult.Accepted;
import io.highwater.order.ordering.RequestResult.Alternative;
import io.highwater.order.ordering.RequestResult.Duplicate;
import io.highwater.order.ordering.Transition.Changed;
import io.highwater.order.ordering.Transition.Refused;
import io.highwater.order.ordering.Transition.Repeated;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Tests every command in every order state.
class OrderTest {
    private static final Instant T0 = Instant.ofEpochSecond(1_000);
    private static final Instant T1 = Instant.ofEpochSecond(2_000);
    private static final Instant T2 = Instant.ofEpochSecond(3_000);
    private static final UUID E0 = new UUID(0, 1);
    private static final UUID E1 = new UUID(0, 2);
    private static final UUID E2 = new UUID(0, 3);

    private final UUID id = new UUID(7, 7);
    private final Order order =
            Order.place(id, "alice", List.of(new Line("book", 2, 1999), new Line("lamp", 1, 4999)), T0, E0);

    private Order confirmed() {
        assertThat(order.confirm(T1, E1)).isInstanceOf(Changed.class);
        return order;
    }

    private Order shipped() {
        assertThat(confirmed().ship("HW1", T2, E2)).isInstanceOf(Changed.class);
        return order;
    }

    private Order rejected() {
        assertThat(order.reject("OUT_OF_STOCK", "no lamp", T1, E1)).isInstanceOf(Changed.class);
        return order;
    }

    private Order returning() {
        assertThat(shipped().requestReturn("too small", T2, E0)).isEqualTo(new Accepted(order));
        return order;
    }

    @Test
    void anOrderAddsUp() {
        assertThat(order.totalCents()).isEqualTo(8997);
        assertThat(order.placedAt()).isEqualTo(T0);
        assertThat(order.eventOf(order.latestChange())).isInstanceOf(OrderPlaced.class);
    }

    @Test
    void aPendingOrderIsConfirmed() {
        assertThat(order.ship("HW1", T1, E1)).isInstanceOf(Refused.class);
        assertThat(order.confirm(T1, E1)).isEqualTo(new Changed(new StatusChange(OrderStatus.CONFIRMED, T1, E1)));

        assertThat(order.state()).isEqualTo(new OrderState.Confirmed());
        assertThat(order.eventOf(order.latestChange())).isEqualTo(new OrderConfirmed(id, "alice", 8997, T1));
        assertThat(order.reject("LATE", "", T2, E2)).isInstanceOf(Refused.class);
        assertThat(order.confirm(T2, E2)).isEqualTo(new Repeated(new StatusChange(OrderStatus.CONFIRMED, T1, E1)));
    }

    @Test
    void aShippedOrderIsFinal() {
        var shipped = shipped();

        assertThat(shipped.eventOf(shipped.latestChange())).isEqualTo(new OrderShipped(id, "alice", "HW1", T2));
        assertThat(shipped.ship("HW2", T2, E0)).isEqualTo(new Repeated(new StatusChange(OrderStatus.SHIPPED, T2, E2)));
        assertThat(shipped.confirm(T2, E0)).isEqualTo(new Repeated(new StatusChange(OrderStatus.CONFIRMED, T1, E1)));
        assertThat(shipped.reject("LATE", "", T2, E0)).isInstanceOf(Refused.class);
    }

    @Test
    void aRejectedOrderIsFinal() {
        var rejected = rejected();

        assertThat(rejected.eventOf(rejected.latestChange()))
                .isEqualTo(new OrderRejected(id, "alice", "OUT_OF_STOCK", "no lamp", T1));
        assertThat(rejected.reject("OTHER", "", T2, E2))
                .isEqualTo(new Repeated(new StatusChange(OrderStatus.REJECTED, T1, E1)));
        assertThat(rejected.confirm(T2, E2)).isInstanceOf(Refused.class);
        assertThat(rejected.ship("HW1", T2, E2)).isInstanceOf(Refused.class);
    }

    @Test
    void aShippedOrderIsReturned() {
        assertThat(confirmed().completeReturn(T2, E0)).isInstanceOf(Refused.class);
        assertThat(order.ship("HW1", T2, E2)).isInstanceOf(Changed.class);
        assertThat(order.requestReturn("too small", T2, E0)).isEqualTo(new Accepted(order));
        assertThat(order.eventOf(order.latestChange())).isEqualTo(new ReturnRequested(id, "alice", "too small", T2));

        assertThat(order.completeReturn(T2, E1)).isInstanceOf(Changed.class);

        assertThat(order.eventOf(order.latestChange())).isEqualTo(new OrderReturned(id, "alice", 8997, T2));
        assertThat(order.completeReturn(T1, E0))
                .isEqualTo(new Repeated(new StatusChange(OrderStatus.RETURNED, T2, E1)));
        assertThat(order.rejectReturn("LATE", "", T2, E0)).isInstanceOf(Refused.class);
        // The saga may repeat the command if it missed the reply.
        assertThat(order.eventOf(((Repeated) order.ship("HW2", T2, E0)).change()))
                .isEqualTo(new OrderShipped(id, "alice", "HW1", T2));
    }

    @Test
    void aRejectedReturnStaysWithItsCustomer() {
        assertThat(returning().rejectReturn("NOT_CAPTURED", "nothing was paid", T2, E1))
                .isInstanceOf(Changed.class);

        assertThat(order.completeReturn(T2, E0)).isInstanceOf(Refused.class);
    }

    @Test
    void aPendingOrderNotesTheWishToCancelOnce() {
        assertThat(alternative(order.requestReturn("", T2, E0))).isEqualTo(Alternative.CANCEL);
        assertThat(order.cancel(Requester.customer("too slow"), T1, E1)).isEqualTo(new Accepted(order));

        assertThat(order.eventOf(order.cancellation().orElseThrow()))
                .isEqualTo(new CancellationRequested(id, "alice", "too slow", T1));
        assertThat(order.cancel(Requester.customer(""), T2, E2)).isEqualTo(new Duplicate(order));
    }

    @Test
    void whatACustomerHearsDependsOnHowFarTheOrderIs() {
        assertThat(alternative(confirmed().cancel(Requester.customer(""), T2, E0)))
                .isEqualTo(Alternative.RETURN_ONCE_SHIPPED);
        assertThat(order.ship("HW1", T2, E2)).isInstanceOf(Changed.class);
        assertThat(alternative(order.cancel(Requester.customer(""), T2, E0))).isEqualTo(Alternative.RETURN);
        assertThat(order.requestReturn("", T2, E0)).isEqualTo(new Accepted(order));
        assertThat(alternative(order.cancel(Requester.customer(""), T2, E0))).isEqualTo(Alternative.NONE);
        assertThat(order.requestReturn("", T2, E2)).isEqualTo(new Duplicate(order));
    }

    @Test
    void nothingIsLeftToDoWithARejectedOrder() {
        assertThat(alternative(rejected().cancel(Requester.customer(""), T2, E0)))
                .isEqualTo(Alternative.NONE);
        assertThat(alternative(order.requestReturn("", T2, E0))).isEqualTo(Alternative.NONE);
    }

    private static Alternative alternative(RequestResult result) {
        return ((RequestResult.Refused) result).alternative();
    }

    @Test
    void anOrderIsForSomething() {
        assertThatIllegalArgumentException().isThrownBy(() -> Order.place(id, "alice", List.of(), T0, E0));
        assertThatIllegalArgumentException().isThrownBy(() -> new Line("book", 0, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> new Line("book", 1, -1));
    }
}
