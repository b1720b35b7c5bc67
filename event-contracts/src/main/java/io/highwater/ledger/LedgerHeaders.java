package io.highwater.ledger;

/// Headers of `CreditChanged` and `StockChanged` that let a repair replay a request and detect later requests.
public final class LedgerHeaders {
    /// The time at which the credit limit or stock count was set, in RFC 3339 format.
    public static final String SET_AT = "set-at";

    /// The [#SET_AT] of the customer or item before this request, shipment or return; the epoch if there was none.
    public static final String PREVIOUS_SET_AT = "previous-set-at";

    /// The item's units that were shipped and not returned. Sent with a stock count.
    public static final String SHIPPED = "shipped";

    private LedgerHeaders() {}
}
