package io.highwater.outbox.consume;

import java.util.List;

/// For the bean of a typed listener, or a [Receiver], whose handlers lock rows. A batch is one transaction, so its
/// locks add up in the order of its messages, and two batches can deadlock. Here a listener locks all of them at once,
/// in one order.
@FunctionalInterface
public interface PreparesBatches {
    /// Runs in the batch's transaction, before the first handler. Not called for a single message. When it throws, each
    /// message gets a transaction of its own.
    ///
    /// @param messages in their order. If the batch ends early, by time or at a stop, its rest is prepared again.
    void prepare(List<Object> messages);
}
