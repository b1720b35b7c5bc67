package io.highwater.listeners.internal.transaction;

import org.springframework.transaction.TransactionTimedOutException;

/// The failure of a call that has exceeded the handler timeout. Its stack trace is that of the call at that time.
@SuppressWarnings("serial")
public final class HandlerTimeoutException extends TransactionTimedOutException {
    public HandlerTimeoutException(String message) {
        super(message);
    }
}
