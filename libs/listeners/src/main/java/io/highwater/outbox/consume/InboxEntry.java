package io.highwater.outbox.consume;

/// A parameter for a listener method that calls another system. With `@Transactional(propagation = NOT_SUPPORTED)`,
/// the method holds no connection during the call, and then stores its result with [#commitWith].
///
/// Thread-safety: the listener's thread, until the method returns.
public interface InboxEntry {
    /// Returns a UUID for the other system to detect a repetition. It is the same for each attempt, redelivery and
    /// redrive of this message, and differs between messages and between consumer groups.
    String idempotencyKey();

    /// Runs `work` in the transaction that stores the message's inbox row, so that it takes effect once.
    ///
    /// In a method without a transaction, this begins and commits one, after which the message is done. The
    /// work is skipped if another instance has finished the message meanwhile. Any other method is in that
    /// transaction already.
    ///
    /// @throws IllegalStateException if the message is done already, or in a transaction of the method's own
    void commitWith(Runnable work);
}
