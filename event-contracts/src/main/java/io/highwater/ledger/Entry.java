package io.highwater.ledger;

/// A ledger entry: a snapshot of one service's stored state for one order, customer or item.
public interface Entry {
    /// Returns the order id, user id or SKU, which is unique within the ledger.
    String key();
}
