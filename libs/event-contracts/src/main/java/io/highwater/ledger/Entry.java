package io.highwater.ledger;

/// What one service has stored about one order, customer or item, at one moment.
public interface Entry {
    /// The order id, user id or SKU. It is unique in its ledger.
    String key();
}
