package io.highwater.outbox.consume;

import java.util.List;

/// Callback for the bean of a typed listener, or a [Receiver], whose handlers lock rows. A batch is one transaction, so
/// it accumulates locks in message order, and two batches can deadlock. Implement this interface to acquire all locks
/// up front, in a fixed order.
@FunctionalInterface
public interface PreparesBatches {
    /// Runs in the batch's transaction, before the first handler. It is not called for a single message. If it
    /// throws, each message gets a transaction of its own.
    ///
    /// @param messages the payloads, in order. If a time limit or a stop ends the batch, the rest is prepared again
    void prepare(List<Object> messages);
}
