package io.highwater.listeners.internal.queue;

/// Shares the workers' time equally between sources of records. A handler cannot be cut short, so a source that has
/// taken long waits until the others have had as much.
///
/// Thread-safety: none.
final class FairShare {
    /// The time of the source that was served last. One that was idle starts here, so that it saves up no time.
    private long floorNs;

    /// The time that one source has had.
    static final class Account {
        private long usedNs;
    }

    /// Returns the source's time. The source with the least is served next.
    long usedNs(Account account) {
        return Math.max(account.usedNs, floorNs);
    }

    void begin(Account account) {
        floorNs = usedNs(account);
    }

    void charge(Account account, long tookNs) {
        account.usedNs = usedNs(account) + tookNs;
    }
}
