package io.highwater.broker.core.limit;

import java.util.HashMap;
import java.util.Map;

/// A capacity that several owners share. A full budget rejects new allocations and never evicts existing ones.
///
/// Each owner may hold at most four times the capacity that is still free. A single owner therefore gets 80 %, and some
/// capacity always remains for the next one. The owners need not be known in advance.
///
/// Thread-safety: any thread. Source: Choudhury and Hahne, "Dynamic queue length thresholds for shared-memory packet
/// switches", 1998.
public final class Budget {
    /// The owner for unauthenticated clients, and for entries that were stored without an owner.
    public static final String ANONYMOUS = "ANONYMOUS";

    private static final int HELD_PER_FREE = 4;

    private final long capacity;
    private final Usage usage;
    private final Map<String, Long> held = new HashMap<>();
    private long used;
    private boolean isClosed;

    /// @param capacity the capacity in the unit of the amounts, usually bytes
    public Budget(long capacity, Usage usage) {
        this.capacity = capacity;
        this.usage = usage;
    }

    public static Budget unlimited() {
        return new Budget(Long.MAX_VALUE / HELD_PER_FREE, Usage.UNWATCHED);
    }

    /// Applies the fairness rule, for tables that do their own accounting.
    ///
    /// @param used the total that all owners would hold
    /// @param held the part of `used` that one owner would hold
    public static boolean isFair(long capacity, long used, long held) {
        return held <= HELD_PER_FREE * (capacity - used);
    }

    /// Whether the owner could allocate this additional amount. Does not report a rejection.
    public synchronized boolean hasRoom(String owner, long amount) {
        long wanted = heldBy(owner) + amount;
        return wanted <= usage.shareOf(owner, capacity) && isFair(capacity, used + amount, wanted);
    }

    /// Like [#hasRoom], but reports a rejection, and always admits an amount of zero or less.
    public boolean admits(String owner, long amount) {
        boolean isAdmitted = amount <= 0 || hasRoom(owner, amount);
        if (!isAdmitted) {
            refused(owner);
        }
        return isAdmitted;
    }

    /// Allocates the amount if it is admitted, and returns whether it was.
    public synchronized boolean tryTake(String owner, long amount) {
        boolean isAdmitted = admits(owner, amount);
        if (isAdmitted) {
            add(owner, amount);
        }
        return isAdmitted;
    }

    /// Charges an amount unconditionally, such as for entries loaded from a log. A negative amount releases.
    public synchronized void add(String owner, long amount) {
        if (amount != 0 && !isClosed) {
            held.merge(owner, amount, (before, more) -> before + more == 0 ? null : before + more);
            used += amount;
            usage.changed(owner, amount);
        }
    }

    /// Reports a rejection that the caller has decided on.
    public void refused(String owner) {
        usage.refused(owner);
    }

    public synchronized long heldBy(String owner) {
        return held.getOrDefault(owner, 0L);
    }

    /// Releases all allocations and ignores later ones. Called when the budget's table is discarded.
    public synchronized void close() {
        isClosed = true;
        held.forEach((owner, amount) -> usage.changed(owner, -amount));
        used = 0;
        held.clear();
    }
}
