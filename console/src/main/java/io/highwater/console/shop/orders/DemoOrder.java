package io.highwater.console.shop.orders;

import java.util.List;

/// An order of `./highwater demo`. The services' demo data determines its outcome.
record DemoOrder(String userId, String sku, String outlook) {
    static final List<DemoOrder> ALL = List.of(
            new DemoOrder("alice", "book", "Everything goes well."),
            new DemoOrder("bob", "unicorn", "Out of stock, so it is rejected."),
            new DemoOrder("carol", "lamp", "Too little credit. The lamp is released."),
            new DemoOrder("dave", "book", "The SMS fails at first and is retried."),
            new DemoOrder("bob", "lamp", "Shipped. Return it to see the refund."));
}
