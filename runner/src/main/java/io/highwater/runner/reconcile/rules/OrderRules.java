package io.highwater.runner.reconcile.rules;

import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.OrderEntry.Status;
import io.highwater.ledger.OrderRepair;
import io.highwater.ledger.SagaEntry;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// An order is as far as its events, its parts agree with it, and it does not stand still.
record OrderRules(OrderFacts facts) {
    private static final Set<Status> UNDER_WAY = EnumSet.of(Status.PENDING, Status.CONFIRMED, Status.RETURNING);

    /// In the order in which they are to be repaired: a saga that goes on finds its participants ready.
    List<Finding> check() {
        var stored = facts.storedStatus();
        var logged = facts.loggedStatus();
        if (!stored.hasReached(logged) && !logged.hasReached(stored)) {
            return List.of(Finding.forOperator(LedgerType.ORDERS, behind(stored, logged)));
        }
        try {
            var findings = new ArrayList<Finding>();
            ofOrder(stored, logged).ifPresent(findings::add);
            // An order that is behind says nothing about what its parts should be.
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
        if (facts.isCleanedUp(LedgerType.ORDERS)) {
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
        var saga = Stream.of(LedgerType.ORDER_SAGAS, LedgerType.RETURN_SAGAS)
                .flatMap(ledger -> facts.entry(ledger).stream())
                .filter(it -> !it.hasEnded())
                .findFirst();
        var standsStill = switch (saga.map(SagaEntry::state).orElse("")) {
            case "NEEDS_OPERATOR", "SUSPENDED" -> true;
            case "WAITING" -> false;
            case "" -> UNDER_WAY.contains(facts.storedStatus()) && facts.isStalled();
            default -> facts.isStalled();
        };
        if (!standsStill) {
            return Optional.empty();
        }
        var cause = saga.map(it -> "saga %s is %s at %s".formatted(it.sagaId(), it.state(), it.step()))
                .orElse("no saga runs for it");
        return Optional.of(Finding.forOperator(
                LedgerType.ORDERS,
                "the order stands still in %s since %s: %s"
                        .formatted(facts.storedStatus(), facts.lastProgress(), cause)));
    }
}
