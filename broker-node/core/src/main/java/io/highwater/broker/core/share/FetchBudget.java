package io.highwater.broker.core.share;

/// The number of records that one share fetch may still acquire, across all its partitions.
///
/// Thread-safety: none; handed from one partition's shard to the next.
public final class FetchBudget {
    private final long session;
    private final int maxRecords;
    private int ceiling;
    private int taken;

    /// @param session the share session that will hold the acquired records
    /// @param isStrict whether `maxRecords` applies even in the middle of a batch (KIP-1206)
    public FetchBudget(long session, int maxRecords, boolean isStrict) {
        this.session = session;
        this.maxRecords = maxRecords;
        this.ceiling = isStrict ? maxRecords : Integer.MAX_VALUE;
    }

    /// Whether the budget is used up, so that no further batch is started.
    public boolean isMet() {
        return taken >= Math.min(maxRecords, ceiling);
    }

    long session() {
        return session;
    }

    /// Takes as many as possible of `offered` records with the same delivery count, and returns that number.
    int take(int offered, int deliveries, DeliverySettings settings) {
        ceiling = Math.min(ceiling, settings.company(deliveries, maxRecords));
        var count = Math.clamp((long) ceiling - taken, 0, offered);
        taken += count;
        return count;
    }
}
