package io.highwater.console.shop;

import java.util.UUID;

/// What tells one saga from another, in a list and alone.
public interface SagaIdentity {
    UUID sagaId();

    String type();

    /// Any text. For the shop's sagas it is the id of an order.
    String businessKey();

    default boolean isAboutOrder() {
        return type().equals("order") || type().equals("return");
    }

    /// The path of the page that shows it.
    default String sagaPage() {
        return isAboutOrder() ? "/orders/" + businessKey() : "/sagas/" + sagaId();
    }
}
