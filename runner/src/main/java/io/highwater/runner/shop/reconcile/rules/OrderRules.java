package io.highwater.runner.shop.reconcile.rules;

import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.OrderEntry.Status;
import io.highwater.ledger.OrderRepair;
import io.highwater.ledger.SagaRepair;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks that an order reflects its events, agrees with its reservation, payment and sagas, and is not stalled.
record OrderRules(OrderFacts facts) {
    private static final Set<Status> UNDER_WAY = EnumSet.of(Status.PENDING, Status.CONFIRMED, Status.RETURNING);

    /// Returns the findings in repair order: participants first, so that they are ready when a saga resumes.
    List<Finding> check() {
        var stored = facts.storedStatus();
        var logged = facts.loggedStatus();
        if (facts.wasRejectedFirst() && (stored == Status.CONFIRMED || stored == Status.SHIPPED)) {
            return List.of(Finding.forOperator(
                    LedgerType.ORDERS, "the order is %s, but the log has rejected it before".formatted(stored)));
        }
        if (stored == Status.RETURN_REJECTED && logged == Status.RETURNED) {
            return List.of(Finding.forOperator(LedgerType.ORDERS, behind(stored, logged)));
        }
        try {
            var findings = new ArrayList<Finding>();
            ofOrder(stored, logged).ifPresent(findings::add);
            // The status of an order that is behind the log cannot be used to check its participants.
            var status = findings.isEmpty() ? stored : Status.MISSING;
            new ReservationRules(facts).check(status).ifPresent(findings::add);
            new PaymentRules(facts).check(status).ifPresent(findings::add);
            var isRepaired =
                    findings.stream().anyMatch(finding -> finding.repair().isPresent());
            SagaRules.ofOrder(facts).check(status, isRepaired).ifPresent(findings::add);
            SagaRules.ofReturn(facts).check(status, isRepaired).ifPresent(findings::add);
            return findings.isEmpty() ? standstill().stream().toList() : findings;
        } catch (IllegalArgumentException e) { // A message cannot be decoded.
            return List.of(Finding.forOperator(LedgerType.ORDERS, String.valueOf(e.getMessage())));
        }
    }

    private Optional<Finding> ofOrder(Status stored, Status logged) {
        if (facts.isCleanedUp(LedgerType.ORDERS, OrderPlaced.class)) {
            return Optional.empty();
        }
        if (stored == Status.MISSING && !facts.has(OrderPlaced.class)) {
            return Subject.Kind.ORDER.ledgers().stream()
                    .filter(ledger -> facts.entry(ledger).isPresent())
                    .findFirst()
                    .map(ledger -> Finding.forOperator(
                            LedgerType.ORDERS,
                            "%s knows the order, but order-service does not, and the log lacks its placement"
                                    .formatted(ledger.service())));
        }
        var reason = stored.hasReached(logged)
                ? facts.entry(LedgerType.ORDERS)
                        .filter(order -> !order.cancellationRequested() && facts.has(CancellationRequested.class))
                        .map(_ -> "the order lacks the request to cancel it")
                : Optional.of(behind(stored, logged));
        return reason.map(it -> Finding.repairable(
                LedgerType.ORDERS, it, new OrderRepair(facts.orderId(), facts.messages(OrderEvent.class))));
    }

    private static String behind(Status stored, Status logged) {
        return "the order is %s, but the log says %s".formatted(stored, logged);
    }

    private Optional<Finding> standstill() {
        var ledger = facts.entry(LedgerType.RETURN_SAGAS)
                        .filter(it -> !it.hasEnded())
                        .isPresent()
                ? LedgerType.RETURN_SAGAS
                : LedgerType.ORDER_SAGAS;
        var saga = facts.entry(ledger).filter(it -> !it.hasEnded()).orElse(null);
        if (saga == null) {
            return UNDER_WAY.contains(facts.storedStatus()) && facts.isStalled()
                    ? Optional.of(Finding.forOperator(ledger, standsStill("no saga runs for it")))
                    : Optional.empty();
        }
        var reason = standsStill("saga %s is %s at %s".formatted(saga.sagaId(), saga.state(), saga.step()));
        return switch (saga.state()) {
            case "NEEDS_OPERATOR", "SUSPENDED" -> Optional.of(Finding.forOperator(ledger, reason));
            case "WAITING" -> Optional.empty();
            default ->
                Optional.of(Finding.repairable(ledger, reason, SagaRepair.retry(saga)))
                        .filter(_ -> facts.isStalled());
        };
    }

    private String standsStill(String cause) {
        return "the order stands still in %s since %s: %s".formatted(facts.storedStatus(), facts.lastProgress(), cause);
    }
}
