package io.highwater.ledger;

import java.time.Instant;

/// Sets a credit limit again, unless a later one was set.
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
