package io.highwater.broker.core.transaction;

/// The two transaction protocols (KIP-890). A request's version indicates which one the client uses.
public enum TransactionVersion {
    /// The client adds partitions before it writes to them, and keeps its epoch.
    V1(0),
    /// Leaders add their partitions, and each transaction has its own epoch, so that a late request cannot affect
    /// the next transaction.
    V2(2);

    private final byte level;

    TransactionVersion(int level) {
        this.level = (byte) level;
    }

    /// Returns the protocol for a level of the feature `transaction.version`. Levels 0 and 1 are the same protocol.
    public static TransactionVersion of(int level) {
        return level >= V2.level ? V2 : V1;
    }

    /// Returns the lowest `transaction.version` level with this protocol.
    public byte level() {
        return level;
    }
}
