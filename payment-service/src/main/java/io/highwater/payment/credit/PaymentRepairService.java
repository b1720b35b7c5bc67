package io.highwater.payment.credit;

import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentDeclined;
import io.highwater.contracts.payments.PaymentRefunded;
import io.highwater.contracts.payments.PaymentReply;
import io.highwater.contracts.payments.PaymentVoided;
import io.highwater.contracts.payments.RefundDeclined;
import io.highwater.ledger.LimitRepair;
import io.highwater.ledger.LoggedMessage;
import io.highwater.ledger.PaymentEntry;
import io.highwater.ledger.PaymentRepair;
import io.highwater.ledger.RepairRefusedException;
import io.highwater.ledger.SetTimes;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.participant.SagaSteps;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Reapplies the payments and limits that were lost in a database restore, without checking limits or sending replies.
/// Each `repair` method returns whether it changed anything.
@Component
public class PaymentRepairService {
    private final CreditRepository credits;
    private final PaymentRepository payments;
    private final SagaSteps steps;
    private final Outbox outbox;
    private final CreditSettings settings;

    PaymentRepairService(
            CreditRepository credits,
            PaymentRepository payments,
            SagaSteps steps,
            Outbox outbox,
            CreditSettings settings) {
        this.credits = credits;
        this.payments = payments;
        this.steps = steps;
        this.outbox = outbox;
        this.settings = settings;
    }

    @Transactional
    public boolean repair(PaymentRepair repair) {
        var to = repair.to();
        var stored = payments.findForUpdate(to.orderId());
        var state =
                stored.map(it -> PaymentEntry.State.valueOf(it.state().name())).orElse(PaymentEntry.State.MISSING);
        if (state == to.state()) {
            return false;
        }
        if (state != repair.from()) {
            throw new RepairRefusedException("the payment is %s by now".formatted(state));
        }
        var payment = new Payment(
                to.sagaId(),
                to.orderId(),
                to.userId(),
                to.amountCents(),
                Payment.State.valueOf(to.state().name()),
                to.changedAt());
        // A restore loses a step together with its credit change. If no step is lost, only the row was deleted or
        // edited. The void of a rejected order may have no step.
        if (restoreSteps(repair.replies()) || repair.replies().isEmpty() || payment.state() == Payment.State.VOIDED) {
            var changed = new LinkedHashSet<Credit>();
            stored.flatMap(old -> book(old, -1)).ifPresent(changed::add);
            book(payment, 1).ifPresent(changed::add);
            changed.forEach(credit -> outbox.append(credit.changed().withCorrelationId(repair.key())));
        }
        stored.ifPresentOrElse(old -> old.copy(payment), () -> payments.save(payment));
        return true;
    }

    @Transactional
    public boolean repair(LimitRepair repair, Map<String, Instant> expectedSetAt) {
        var isNew = credits.findForUpdate(repair.userId()).isEmpty();
        var credit = credits.findForUpdate(repair.userId(), repair.limitCents());
        if (credit.limitSetAt().equals(repair.setAt())
                || SetTimes.isSetLater(credit.limitSetAt(), expectedSetAt.get(repair.userId()), repair.setAt())
                || (!isNew && credit.limitCents() == repair.limitCents())) {
            return false;
        }
        credit.limitTo(repair.limitCents(), repair.setAt());
        outbox.append(credit.changed());
        return true;
    }

    /// Adds or subtracts a payment's amount, and returns the credit; empty if the payment has no customer.
    private Optional<Credit> book(Payment payment, int sign) {
        if (payment.userId().isEmpty()) {
            return Optional.empty();
        }
        var credit = credits.findForUpdate(payment.userId(), settings.defaultCredit());
        credit.book(payment.state(), sign * payment.amountCents());
        return Optional.of(credit);
    }

    /// Restores the saga steps of these replies, and returns whether any was missing.
    private boolean restoreSteps(List<LoggedMessage> replies) {
        var lost = false;
        for (var message : replies) {
            var reply = message.as(PaymentReply.class);
            lost |= reply instanceof PaymentVoided
                    ? steps.restoreCompensation(reply.sagaId(), stepOf(reply), message.id(), reply)
                    : steps.restore(reply.sagaId(), stepOf(reply), message.id(), reply);
        }
        return lost;
    }

    private static String stepOf(PaymentReply reply) {
        return switch (reply) {
            case PaymentDeclined declined
            when PaymentService.CAPTURE_REFUSALS.contains(declined.reason()) -> PaymentService.CAPTURE;
            case PaymentAuthorized _, PaymentDeclined _, PaymentVoided _ -> PaymentService.AUTHORIZE;
            case PaymentCaptured _ -> PaymentService.CAPTURE;
            case PaymentRefunded _, RefundDeclined _ -> PaymentService.REFUND;
        };
    }
}
