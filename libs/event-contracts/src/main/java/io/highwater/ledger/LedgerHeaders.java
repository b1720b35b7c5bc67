package io.highwater.ledger;

/// Headers of the `CreditChanged` and `StockChanged` that a request has caused. From them a repair repeats the request.
public final class LedgerHeaders {
    /// When the limit was set or the item counted, in RFC 3339.
    public static final String SET_AT = "set-at";

    /// With a count, the pieces of the item that were shipped and not returned.
    public static final String SHIPPED = "shipped";

    private LedgerHeaders() {}
}
