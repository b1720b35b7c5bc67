package io.highwater.runner.shop.reconcile.rules;

import io.highwater.contracts.payments.AuthorizePayment;
import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentDeclined;
import io.highwater.contracts.payments.PaymentRefunded;
import io.highwater.contracts.payments.PaymentReply;
import io.highwater.contracts.payments.PaymentVoided;
import io.highwater.contracts.payments.VoidPayment;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.OrderEntry.Status;
import io.highwater.ledger.PaymentEntry;
import io.highwater.ledger.PaymentEntry.State;
import io.highwater.ledger.PaymentRepair;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Checks that a payment reflects its logged replies and is consistent with its order.
record PaymentRules(OrderFacts facts) {
    /// @param order the order's status, or `MISSING` to compare with the log only
    Optional<Finding> check(Status order) {
        if (facts.isCleanedUp(LedgerType.PAYMENTS, PaymentRefunded.class)) {
            return Optional.empty();
        }
        var stored = facts.entry(LedgerType.PAYMENTS);
        var state = stored.map(PaymentEntry::state).orElse(State.MISSING);
        var logged = logged();
        if (!hasReached(state, logged)) {
            return Optional.of(new Finding(
                    LedgerType.PAYMENTS,
                    "the payment is %s, but the log says %s".formatted(state, logged),
                    target(logged).map(to -> new PaymentRepair(state, to, facts.messages(PaymentReply.class)))));
        }
        if (!fitting(order).contains(state)) {
            return Optional.of(Finding.forOperator(
                    LedgerType.PAYMENTS, "the payment is %s, but the order is %s".formatted(state, order)));
        }
        return stored.filter(_ -> state == State.AUTHORIZED || state == State.CAPTURED)
                .flatMap(this::otherAmount);
    }

    private State logged() {
        var replies = facts.messages(PaymentReply.class);
        if (facts.has(PaymentRefunded.class)) {
            return State.REFUNDED;
        } else if (facts.has(PaymentCaptured.class)) {
            return State.CAPTURED;
        } else if (replies.isEmpty()) {
            return State.MISSING;
        } else if (replies.getFirst().is(PaymentDeclined.class)) {
            return State.DECLINED;
        } else if (facts.has(PaymentVoided.class)) {
            return State.VOIDED;
        } else if (facts.isRejected()) {
            // A restored saga may have missed the authorization. An operator may have applied a skipped void manually.
            return facts.has(AuthorizePayment.class) && !facts.has(VoidPayment.class) ? State.VOIDED : State.MISSING;
        }
        return facts.has(PaymentAuthorized.class) ? State.AUTHORIZED : State.MISSING;
    }

    /// Returns whether the stored state is at least as advanced as the logged one. A refund is never reverted.
    private static boolean hasReached(State stored, State logged) {
        return stored == State.REFUNDED
                || switch (logged) {
                    case MISSING -> true;
                    case AUTHORIZED -> stored != State.MISSING && stored != State.DECLINED;
                    case DECLINED, VOIDED -> stored == State.DECLINED || stored == State.VOIDED;
                    case CAPTURED, REFUNDED -> stored == logged;
                };
    }

    /// Returns the payment states that are possible while the order has this status.
    private static Set<State> fitting(Status order) {
        return switch (order) {
            case MISSING -> EnumSet.allOf(State.class);
            case PENDING -> EnumSet.complementOf(EnumSet.of(State.REFUNDED));
            case REJECTED -> EnumSet.of(State.MISSING, State.DECLINED, State.VOIDED);
            case CONFIRMED, SHIPPED, RETURN_REJECTED -> EnumSet.of(State.CAPTURED);
            case RETURNING -> EnumSet.of(State.CAPTURED, State.REFUNDED);
            case RETURNED -> EnumSet.of(State.REFUNDED);
        };
    }

    /// Returns the repaired entry, or empty if neither the log nor the stored payment has the amount.
    private Optional<PaymentEntry> target(State state) {
        var replies = facts.messages(PaymentReply.class);
        var at = replies.getLast().time();
        if (replies.getFirst().is(PaymentVoided.class)) {
            return facts.first(PaymentVoided.class)
                    .map(it -> new PaymentEntry(facts.orderId(), it.sagaId(), "", 0, state, at));
        }
        return facts.first(AuthorizePayment.class)
                .map(it -> new PaymentEntry(facts.orderId(), it.sagaId(), it.userId(), it.amountCents(), state, at))
                .or(() -> facts.entry(LedgerType.PAYMENTS)
                        .filter(it -> !it.userId().isEmpty())
                        .map(it ->
                                new PaymentEntry(it.orderId(), it.sagaId(), it.userId(), it.amountCents(), state, at)));
    }

    private Optional<Finding> otherAmount(PaymentEntry payment) {
        return facts.entry(LedgerType.ORDERS)
                .filter(order -> order.totalCents() != payment.amountCents()
                        || !order.userId().equals(payment.userId()))
                .map(order -> Finding.forOperator(
                        LedgerType.PAYMENTS,
                        "%s pays %s cents, but %s has ordered for %s"
                                .formatted(
                                        payment.userId(), payment.amountCents(), order.userId(), order.totalCents())));
    }
}
