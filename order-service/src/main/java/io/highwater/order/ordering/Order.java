package io.highwater.order.ordering;

import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.ReturnRejected;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.order.ordering.OrderState.Confirmed;
import io.highwater.order.ordering.OrderState.Pending;
import io.highwater.order.ordering.OrderState.Rejected;
import io.highwater.order.ordering.OrderState.Returned;
import io.highwater.order.ordering.OrderState.Returning;
import io.highwater.order.ordering.OrderState.Sent;
import io.highwater.order.ordering.OrderState.Shipped;
import io.highwater.order.ordering.RequestResult.Alternative;
import io.highwater.outbox.persistence.Aggregate;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hibernate.annotations.Fetch;
import org.hibernate.annotations.FetchMode;
import org.hibernate.annotations.SQLOrder;
import org.jspecify.annotations.Nullable;

/// The order aggregate and its state transitions. Callers supply times and ids. The sections below are saga commands,
/// customer requests, repairs, accessors and events.
@Entity
@Table(name = "orders")
public class Order extends Aggregate<UUID> {
    @Id
    private UUID id;

    private String userId;
    private long totalCents;

    @Embedded
    private OrderStateColumns state;

    /// The request to cancel; null when there was none.
    @Embedded
    private @Nullable Cancellation cancellation;

    // An order is always loaded completely. Each collection needs one query, however many orders are loaded.

    @ElementCollection(fetch = FetchType.EAGER)
    @Fetch(FetchMode.SELECT)
    @CollectionTable(name = "order_line", joinColumns = @JoinColumn(name = "order_id"))
    @OrderColumn(name = "line_no")
    private List<Line> lines;

    /// Status changes, oldest first; never empty. With a set, Hibernate writes only the new elements.
    @ElementCollection(fetch = FetchType.EAGER)
    @Fetch(FetchMode.SELECT)
    @CollectionTable(name = "order_history", joinColumns = @JoinColumn(name = "order_id"))
    @SQLOrder("seq")
    private Set<StatusChange> history;

    /// For JPA.
    protected Order() {}

    private Order(UUID id, String userId, List<Line> lines, StatusChange first) {
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("an order has at least one line");
        }
        this.id = id;
        this.userId = userId;
        this.lines = List.copyOf(lines);
        this.totalCents = lines.stream().mapToLong(Line::totalCents).reduce(0, Math::addExact);
        this.state = OrderStateColumns.of(new Pending());
        this.history = new LinkedHashSet<>(List.of(first));
    }

    /// Creates an order, which is `PENDING` until its saga confirms or rejects it.
    public static Order place(UUID id, String userId, List<Line> lines, Instant now, UUID eventId) {
        return new Order(id, userId, lines, new StatusChange(OrderStatus.PENDING, now, eventId));
    }

    // ---- saga commands

    public Transition confirm(Instant now, UUID eventId) {
        return switch (state()) {
            case Pending _ -> transitionTo(new Confirmed(), now, eventId);
            case Confirmed _, Sent _ -> repeated(OrderStatus.CONFIRMED);
            case Rejected _ -> refused(OrderStatus.CONFIRMED);
        };
    }

    public Transition ship(String trackingNumber, Instant now, UUID eventId) {
        return switch (state()) {
            case Confirmed _ -> transitionTo(new Shipped(trackingNumber), now, eventId);
            case Sent _ -> repeated(OrderStatus.SHIPPED);
            case Pending _, Rejected _ -> refused(OrderStatus.SHIPPED);
        };
    }

    public Transition reject(String reason, String detail, Instant now, UUID eventId) {
        return switch (state()) {
            case Pending _ -> transitionTo(new Rejected(reason, detail), now, eventId);
            case Rejected _ -> repeated(OrderStatus.REJECTED);
            case Confirmed _, Sent _ -> refused(OrderStatus.REJECTED);
        };
    }

    public Transition completeReturn(Instant now, UUID eventId) {
        return switch (state()) {
            case Returning(var trackingNumber, var why) ->
                transitionTo(new Returned(trackingNumber, why), now, eventId);
            case Returned _ -> repeated(OrderStatus.RETURNED);
            case Pending _, Confirmed _, Rejected _, Shipped _, OrderState.ReturnRejected _ ->
                refused(OrderStatus.RETURNED);
        };
    }

    public Transition rejectReturn(String reason, String detail, Instant now, UUID eventId) {
        return switch (state()) {
            case Returning(var trackingNumber, var _) ->
                transitionTo(new OrderState.ReturnRejected(trackingNumber, reason, detail), now, eventId);
            case OrderState.ReturnRejected _ -> repeated(OrderStatus.RETURN_REJECTED);
            case Pending _, Confirmed _, Rejected _, Shipped _, Returned _ -> refused(OrderStatus.RETURN_REJECTED);
        };
    }

    private Transition transitionTo(OrderState next, Instant now, UUID eventId) {
        var change = new StatusChange(next.status(), now, eventId);
        state = OrderStateColumns.of(next);
        history.add(change);
        return new Transition.Changed(change);
    }

    private Transition repeated(OrderStatus status) {
        return new Transition.Repeated(changeTo(status));
    }

    private Transition refused(OrderStatus status) {
        return new Transition.Refused("order %s is %s and cannot become %s".formatted(id, state.status(), status));
    }

    // ---- customer requests

    /// Records a request to cancel. The saga may already be past the point where it can compensate.
    public RequestResult cancel(Requester requester, Instant now, UUID eventId) {
        return switch (state()) {
            case Pending _
            when cancellation == null -> {
                cancellation = new Cancellation(
                        requester.publicReason(), now, eventId, requester.operator(), requester.note());
                yield new RequestResult.Accepted(this);
            }
            case Pending _ -> new RequestResult.Duplicate(this);
            case Rejected(var why, var _) when why.equals(Rejected.CANCELLED) -> new RequestResult.Duplicate(this);
            case Rejected _ -> refuseRequest("the order was refused, nothing is left to cancel", Alternative.NONE);
            case Confirmed _ ->
                refuseRequest("the order is paid and about to be shipped", Alternative.RETURN_ONCE_SHIPPED);
            case Shipped _ -> refuseRequest("the order has left the warehouse", Alternative.RETURN);
            case Returning _ -> refuseRequest("the order is on its way back already", Alternative.NONE);
            case Returned _ -> refuseRequest("the order came back already", Alternative.NONE);
            case OrderState.ReturnRejected _ ->
                refuseRequest("the order has left the warehouse, and its return was rejected", Alternative.NONE);
        };
    }

    /// Starts the return of a shipped order.
    public RequestResult requestReturn(String why, Instant now, UUID eventId) {
        return switch (state()) {
            case Shipped(var trackingNumber) -> {
                transitionTo(new Returning(trackingNumber, why), now, eventId);
                yield new RequestResult.Accepted(this);
            }
            case Returning _, Returned _ -> new RequestResult.Duplicate(this);
            case Pending _ -> refuseRequest("the order is not shipped yet", Alternative.CANCEL);
            case Confirmed _ -> refuseRequest("the order is not shipped yet", Alternative.RETURN_ONCE_SHIPPED);
            case Rejected _ -> refuseRequest("nothing was sent or charged", Alternative.NONE);
            case OrderState.ReturnRejected _ -> refuseRequest("the return was rejected before", Alternative.NONE);
        };
    }

    private RequestResult refuseRequest(String why, Alternative alternative) {
        return new RequestResult.Refused(state.status(), why, alternative);
    }

    // ---- repairs after a database restore

    /// Restores a lost cancellation request, even if the order has ended since.
    ///
    /// @return false if the order already has a cancellation request
    boolean restore(Cancellation request) {
        var isLost = cancellation == null;
        if (isLost) {
            cancellation = request;
        }
        return isLost;
    }

    /// Undoes a rejection, for an order that was confirmed before a restore. A restored saga that is past its
    /// deadline rejects such an order.
    void withdrawRejection() {
        if (state() instanceof Rejected) {
            history.remove(changeTo(OrderStatus.REJECTED));
            state = OrderStateColumns.of(new Pending());
        }
    }

    // ---- accessors

    @Override
    public UUID getId() {
        return id;
    }

    public UUID id() {
        return id;
    }

    public String userId() {
        return userId;
    }

    public List<Line> lines() {
        return List.copyOf(lines);
    }

    public long totalCents() {
        return totalCents;
    }

    public OrderState state() {
        return state.toState();
    }

    /// Returns the status changes, oldest first; never empty.
    public List<StatusChange> history() {
        return List.copyOf(history);
    }

    public Instant placedAt() {
        return history().getFirst().at();
    }

    public StatusChange latestChange() {
        return history().getLast();
    }

    /// Returns the request to cancel, if there was one.
    public Optional<Cancellation> cancellation() {
        return Optional.ofNullable(cancellation);
    }

    // ---- events

    private StatusChange changeTo(OrderStatus status) {
        return history.stream()
                .filter(change -> change.status() == status)
                .findFirst()
                .orElseThrow();
    }

    /// Returns the event for one of this order's status changes.
    public OrderEvent eventOf(StatusChange change) {
        return switch (change.status()) {
            case PENDING -> new OrderPlaced(id, userId, contractLines(), totalCents(), change.at());
            case CONFIRMED -> new OrderConfirmed(id, userId, totalCents(), change.at());
            case SHIPPED -> new OrderShipped(id, userId, ((Sent) state()).trackingNumber(), change.at());
            case REJECTED -> {
                var rejected = (Rejected) state();
                yield new OrderRejected(id, userId, rejected.reason(), rejected.detail(), change.at());
            }
            case RETURNING -> new ReturnRequested(id, userId, ((Returning) state()).why(), change.at());
            case RETURNED -> new OrderReturned(id, userId, totalCents(), change.at());
            case RETURN_REJECTED -> {
                var rejected = (OrderState.ReturnRejected) state();
                yield new ReturnRejected(id, userId, rejected.reason(), rejected.detail(), change.at());
            }
        };
    }

    /// Returns the event that requests the saga to compensate.
    public OrderEvent eventOf(Cancellation request) {
        return new CancellationRequested(
                id, userId, request.reason(), request.requestedAt(), request.operator(), request.note());
    }

    private List<OrderLine> contractLines() {
        return lines.stream()
                .map(line -> new OrderLine(line.sku(), line.quantity(), line.unitPriceCents()))
                .toList();
    }
}
