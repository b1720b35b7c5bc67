package io.highwater.payment.credit;

import io.highwater.ledger.LedgerHeaders;
import io.highwater.ledger.SetTimes;
import io.highwater.outbox.Outbox;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Sets a customer's credit limit. Authorized and captured amounts are not affected.
@Component
public class CreditLimitService {
    private final CreditRepository credits;
    private final Outbox outbox;
    private final CreditSettings settings;
    private final Clock clock;

    CreditLimitService(CreditRepository credits, Outbox outbox, CreditSettings settings, Clock clock) {
        this.credits = credits;
        this.outbox = outbox;
        this.settings = settings;
        this.clock = clock;
    }

    /// @param expected precondition on the current credit; if it fails, nothing changes and the result is empty
    @Transactional
    public Optional<Credit> setLimit(String userId, long limitCents, Predicate<Credit> expected) {
        var credit = credits.findForUpdate(userId, settings.defaultCredit());
        if (!expected.test(credit)) {
            return Optional.empty();
        }
        var previous = credit.limitSetAt();
        credit.limitTo(limitCents, SetTimes.next(previous, clock.instant()));
        outbox.append(credit.changed()
                .withHeader(LedgerHeaders.SET_AT, credit.limitSetAt().toString())
                .withHeader(LedgerHeaders.PREVIOUS_SET_AT, previous.toString()));
        return Optional.of(credit);
    }

    /// Sets the limit unconditionally.
    @Transactional
    public Credit setLimit(String userId, long limitCents) {
        return setLimit(userId, limitCents, _ -> true).orElseThrow();
    }
}
