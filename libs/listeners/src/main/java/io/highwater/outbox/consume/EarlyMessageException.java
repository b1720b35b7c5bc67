package io.highwater.outbox.consume;

import org.springframework.dao.ConcurrencyFailureException;

/// Thrown by a handler whose message has overtaken one that it depends on, as messages with different keys can. The
/// listener goes on with other keys, and tries this one with twice its attempts: for 16 seconds by default. Then it
/// is a dead letter.
@SuppressWarnings("serial")
public class EarlyMessageException extends ConcurrencyFailureException {
    /// @param missing what the message waits for; it becomes the cause of the dead letter
    public EarlyMessageException(String missing) {
        super(missing);
    }
}
