package io.highwater.outbox.consume;

import java.util.List;

/// Asks for batches: the handlers of this bean, a typed listener or a [Receiver], share one transaction for the
/// messages that are waiting. If one fails, all are rolled back, and each is called again in a
/// transaction of its own. JPA's
/// persistence context is flushed and cleared before and after each handler.
///
/// A batch accumulates locks in message order, so two batches can deadlock unless [#prepare] acquires the locks first,
/// in a fixed order.
@FunctionalInterface
public interface PreparesBatches {
    /// Runs in the batch's transaction, before the first handler. It is not called for a single message. If it
    /// throws, each message gets a transaction of its own.
    ///
    /// @param messages the payloads, in order
    void prepare(List<Object> messages);
}
