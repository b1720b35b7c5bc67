package io.highwater.payment.credit;

import io.highwater.contracts.Topics;
import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentDeclined;
import io.highwater.contracts.payments.PaymentRefunded;
import io.highwater.contracts.payments.PaymentReply;
import io.highwater.contracts.payments.PaymentVoided;
import io.highwater.contracts.payments.RefundDeclined;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.consume.EarlyMessageException;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.participant.SagaSteps;
import io.highwater.payment.credit.Payment.State;
import java.math.BigDecimal;
import java.time.Clock;
import java.util.Set;
import java.util.UUID;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Authorizes, captures, voids and refunds the payments of orders, as a saga participant.
@Component
public class PaymentService {
    // The names of the steps in `saga_step`.
    static final String AUTHORIZE = "authorize";
    static final String CAPTURE = "capture";
    static final String REFUND = "refund";

    /// The decline reasons that occur only for a capture, never for an authorization.
    static final Set<String> CAPTURE_REFUSALS = Set.of("NOT_AUTHORIZED", "PAYMENT_DELETED");

    private static final Logger LOG = LoggerFactory.getLogger(PaymentService.class);

    private final CreditRepository credits;
    private final PaymentRepository payments;
    private final SagaSteps steps;
    private final Outbox outbox;
    private final CreditSettings settings;
    private final Expiry expiry;
    private final Clock clock;

    PaymentService(
            CreditRepository credits,
            PaymentRepository payments,
            SagaSteps steps,
            Outbox outbox,
            CreditSettings settings,
            Expiry paymentExpiry,
            Clock clock) {
        this.credits = credits;
        this.payments = payments;
        this.steps = steps;
        this.outbox = outbox;
        this.settings = settings;
        this.expiry = paymentExpiry;
        this.clock = clock;
    }

    /// Authorizes the amount if the credit covers it, unless the void has arrived first.
    @Transactional
    public void authorize(UUID sagaId, UUID orderId, String userId, long amountCents) {
        steps.executeOnce(
                sagaId, AUTHORIZE, PaymentReply.class, () -> authorizeOnce(sagaId, orderId, userId, amountCents));
    }

    private PaymentReply authorizeOnce(UUID sagaId, UUID orderId, String userId, long amountCents) {
        var credit = creditForUpdate(userId);
        if (!credit.covers(amountCents)) {
            return decline(sagaId, orderId, credit, amountCents);
        }
        add(sagaId, orderId, userId, amountCents, State.AUTHORIZED);
        credit.authorize(amountCents);
        outbox.append(credit.changed());
        logAfterCommit("authorized", amountCents);
        return new PaymentAuthorized(sagaId, orderId, amountCents);
    }

    private PaymentReply decline(UUID sagaId, UUID orderId, Credit credit, long amountCents) {
        add(sagaId, orderId, credit.userId(), amountCents, State.DECLINED);
        var availableCents = credit.availableCents();
        AfterCommit.run(() -> LOG.atInfo()
                .addKeyValue("amountCents", amountCents)
                .addKeyValue("availableCents", availableCents)
                .log("declined: {} needed, {} available", money(amountCents), money(availableCents)));
        return new PaymentDeclined(
                sagaId,
                orderId,
                "CREDIT_EXCEEDED",
                "%s cents are needed, %s are available".formatted(amountCents, availableCents));
    }

    /// Captures the authorized amount. Declines if the payment was declined, voided or deleted.
    ///
    /// @throws EarlyMessageException if the authorization has not arrived yet
    @Transactional
    public void capture(UUID sagaId, UUID orderId) {
        steps.executeOnce(sagaId, CAPTURE, PaymentReply.class, () -> captureOnce(sagaId, orderId));
    }

    private PaymentReply captureOnce(UUID sagaId, UUID orderId) {
        var payment = payments.findForUpdate(orderId).orElse(null);
        if (payment == null) {
            return new PaymentDeclined(sagaId, orderId, "PAYMENT_DELETED", whyDeleted(orderId));
        }
        switch (payment.state()) {
            case AUTHORIZED -> {
                change(payment, State.CAPTURED, Credit::capture);
                logAfterCommit("captured", payment.amountCents());
            }
            case CAPTURED, REFUNDED -> LOG.atDebug().log("the payment is already captured");
            case DECLINED, VOIDED -> {
                LOG.atWarn().log("cannot capture the payment, because it was declined or voided");
                return new PaymentDeclined(sagaId, orderId, "NOT_AUTHORIZED", "nothing is held for this order");
            }
        }
        return new PaymentCaptured(sagaId, orderId, payment.amountCents());
    }

    /// Compensates an authorization: releases its amount, or blocks an authorization that arrives later.
    @Transactional
    public void voidPayment(UUID sagaId, UUID orderId) {
        // The payment says what is held, whatever the step's outcome: an operator can book one for a skipped step.
        steps.compensate(Topics.SAGA_REPLIES, sagaId, AUTHORIZE, PaymentReply.class, _ -> voidOnce(sagaId, orderId));
    }

    private PaymentReply voidOnce(UUID sagaId, UUID orderId) {
        var payment = payments.findForUpdate(orderId);
        if (payment.isEmpty()) {
            add(sagaId, orderId, "", 0, State.VOIDED);
        } else {
            releaseAuthorization(payment.get());
        }
        return new PaymentVoided(sagaId, orderId);
    }

    private void releaseAuthorization(Payment payment) {
        switch (payment.state()) {
            case AUTHORIZED -> {
                change(payment, State.VOIDED, Credit::release);
                logAfterCommit("voided", payment.amountCents());
            }
            case DECLINED, VOIDED -> LOG.atDebug().log("nothing to void");
            case CAPTURED, REFUNDED ->
                throw new IllegalStateException("order %s was paid".formatted(payment.orderId()));
        }
    }

    /// Refunds the captured amount of a returned order.
    ///
    /// @throws EarlyMessageException if the capture, which has another saga's key, has not arrived yet
    @Transactional
    public void refund(UUID sagaId, UUID orderId) {
        steps.executeOnce(sagaId, REFUND, PaymentReply.class, () -> refundOnce(sagaId, orderId));
    }

    private PaymentReply refundOnce(UUID sagaId, UUID orderId) {
        var payment = payments.findForUpdate(orderId).orElse(null);
        if (payment == null) {
            return new RefundDeclined(sagaId, orderId, "PAYMENT_DELETED", whyDeleted(orderId));
        }
        switch (payment.state()) {
            case CAPTURED -> {
                change(payment, State.REFUNDED, Credit::refund);
                logAfterCommit("refunded", payment.amountCents());
            }
            case REFUNDED -> LOG.atDebug().log("the payment is already refunded");
            case AUTHORIZED -> throw new EarlyMessageException("order %s has no capture yet".formatted(orderId));
            case DECLINED, VOIDED -> {
                LOG.atWarn().log("nothing was captured that could be paid back");
                return new RefundDeclined(sagaId, orderId, "NOT_CAPTURED", "nothing was paid for this order");
            }
        }
        return new PaymentRefunded(sagaId, orderId, payment.amountCents());
    }

    /// Returns the decline detail for an order whose payment is missing.
    ///
    /// @throws EarlyMessageException if the order is too recent for the clean-up to have deleted its payment
    private String whyDeleted(UUID orderId) {
        if (!UuidV7.timeOf(orderId).isBefore(expiry.keptSince())) {
            throw new EarlyMessageException("order %s has no payment yet".formatted(orderId));
        }
        LOG.warn("the payment of order {} was deleted after highwater.payment.keep", orderId);
        return "the record of the payment was deleted after %s days"
                .formatted(expiry.keep().toDays());
    }

    private Credit creditForUpdate(String userId) {
        return credits.findForUpdate(userId, settings.defaultCredit());
    }

    private void add(UUID sagaId, UUID orderId, String userId, long amountCents, State state) {
        payments.save(new Payment(sagaId, orderId, userId, amountCents, state, clock.instant()));
    }

    private void change(Payment payment, State next, ObjLongConsumer<Credit> change) {
        var credit = creditForUpdate(payment.userId());
        change.accept(credit, payment.amountCents());
        payment.transitionTo(next, clock.instant());
        outbox.append(credit.changed());
    }

    private static void logAfterCommit(String what, long amountCents) {
        AfterCommit.run(
                () -> LOG.atInfo().addKeyValue("amountCents", amountCents).log("{} {}", what, money(amountCents)));
    }

    private static BigDecimal money(long cents) {
        return BigDecimal.valueOf(cents, 2);
    }
}
