package io.highwater.outbox.consume;

import org.springframework.dao.ConcurrencyFailureException;

/// Thrown by a handler whose message has arrived before one that it depends on, which is possible across keys. The
/// listener continues with other keys, and gives this message twice the usual attempts (over two minutes by default).
/// After that, it becomes a dead letter.
@SuppressWarnings("serial")
public class EarlyMessageException extends ConcurrencyFailureException {
    /// @param missing a description of the missing prerequisite, which is recorded as the dead letter's cause
    public EarlyMessageException(String missing) {
        super(missing);
    }
}
