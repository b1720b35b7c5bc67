package io.highwater.ledger;

import java.time.Instant;

/// Reapplies a credit limit, unless a later limit was set.
public record LimitRepair(String userId, long limitCents, Instant setAt) implements Repair {
    @Override
    public String key() {
        return userId;
    }

    @Override
    public String describe() {
        return "set the limit to %s cents".formatted(limitCents);
    }
}
