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
    /// The owner of what a client without a login has made, and of what was stored without an owner.
    public static final String ANONYMOUS = "ANONYMOUS";

    private static final int HELD_PER_FREE = 4;

    private final long capacity;
    private final Usage usage;
    private final Map<String, Long> held = new HashMap<>();
    private long used;
    private boolean isClosed;

    /// @param capacity in the unit of the amounts, mostly bytes
    public Budget(long capacity, Usage usage) {
        this.capacity = capacity;
        this.usage = usage;
    }

    /// Refuses nothing.
    public static Budget unlimited() {
        return new Budget(Long.MAX_VALUE / HELD_PER_FREE, Usage.UNWATCHED);
    }

    /// The rule, for tables that count by themselves.
    ///
    /// @param used what all owners would hold
    /// @param held what one of them would hold of that
    public static boolean isFair(long capacity, long used, long held) {
        return held <= HELD_PER_FREE * (capacity - used);
    }

    /// Whether the owner could take so much more. Nothing is reported.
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

    /// Takes the amount if it is admitted.
    public synchronized boolean tryTake(String owner, long amount) {
        boolean isAdmitted = admits(owner, amount);
        if (isAdmitted) {
            add(owner, amount);
        }
        return isAdmitted;
    }

    /// Counts what is there in any case, such as entries that are loaded from a log. A negative amount gives back.
    public synchronized void add(String owner, long amount) {
        if (amount != 0 && !isClosed) {
            held.merge(owner, amount, (before, more) -> before + more == 0 ? null : before + more);
            used += amount;
            usage.changed(owner, amount);
        }
    }

    /// Reports a refusal that the caller has decided.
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
