package io.highwater.payment.credit.web;

import io.highwater.outbox.web.Between;
import io.highwater.outbox.web.EntityTags;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.UserId;
import io.highwater.outbox.web.Violation;
import io.highwater.payment.credit.Credit;
import io.highwater.payment.credit.CreditLimitService;
import io.highwater.payment.credit.CreditRepository;
import io.highwater.payment.credit.CreditSettings;
import io.highwater.payment.credit.Payment;
import io.highwater.payment.credit.PaymentRepository;
import io.highwater.rest.Caller;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/// REST endpoints for the credit of customers and the payments of orders.
@RestController
class CreditController {
    /// A trillion currency units, so that sums of amounts stay far within 64 bits.
    private static final long MAX_LIMIT_CENTS = 100_000_000_000_000L;

    private final CreditRepository credits;
    private final PaymentRepository payments;
    private final CreditLimitService creditLimits;
    private final CreditSettings settings;

    CreditController(
            CreditRepository credits,
            PaymentRepository payments,
            CreditLimitService creditLimits,
            CreditSettings settings) {
        this.credits = credits;
        this.payments = payments;
        this.creditLimits = creditLimits;
        this.settings = settings;
    }

    /// Returns a customer's credit, with the default limit for an unknown customer.
    @GetMapping("/customers/{userId}/credit")
    ResponseEntity<CreditResource> credit(@PathVariable @UserId String userId) {
        return answer(credits.findById(Caller.current().own(userId))
                .orElseGet(() -> new Credit(userId, settings.defaultCredit())));
    }

    @PutMapping("/customers/{userId}/credit")
    ResponseEntity<CreditResource> setLimit(
            @Valid @RequestBody LimitRequest request,
            @PathVariable @UserId String userId,
            @RequestHeader(name = "If-Match", defaultValue = "") String ifMatch) {
        long limit = request.limitCents();
        return creditLimits
                .setLimit(userId, limit, credit -> EntityTags.allow(ifMatch, version(credit)))
                .map(CreditController::answer)
                .orElseThrow(() -> EntityTags.refusal(ifMatch));
    }

    private static ResponseEntity<CreditResource> answer(Credit credit) {
        return ResponseEntity.ok().eTag(version(credit)).body(CreditResource.of(credit));
    }

    /// Returns the ETag, which changes whenever an amount in the response does.
    private static String version(Credit credit) {
        return "%s-%s-%s".formatted(credit.limitCents(), credit.authorizedCents(), credit.capturedCents());
    }

    @GetMapping("/payments/{orderId}")
    PaymentResource payment(@PathVariable UUID orderId) {
        return payments.findByOrderId(orderId)
                .filter(payment -> Caller.current().actsFor(payment.userId()))
                .map(PaymentResource::of)
                .orElseThrow(() -> new RefusedRequestException(
                        HttpStatus.NOT_FOUND, new Violation("orderId", "has no payment", orderId)));
    }

    /// Request body of `PUT /customers/{userId}/credit`.
    record LimitRequest(
            @NotNull(message = "must be between 0 and " + MAX_LIMIT_CENTS) @Between(min = 0, max = MAX_LIMIT_CENTS)
            Long limitCents) {}

    record PaymentResource(UUID sagaId, UUID orderId, String userId, long amountCents, Payment.State state) {
        static PaymentResource of(Payment payment) {
            return new PaymentResource(
                    payment.sagaId(), payment.orderId(), payment.userId(), payment.amountCents(), payment.state());
        }
    }

    record CreditResource(
            String userId, long limitCents, long authorizedCents, long capturedCents, long availableCents) {
        static CreditResource of(Credit credit) {
            return new CreditResource(
                    credit.userId(),
                    credit.limitCents(),
                    credit.authorizedCents(),
                    credit.capturedCents(),
                    credit.availableCents());
        }
    }
}
