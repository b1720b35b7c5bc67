package io.highwater.outbox.erasure;

/// Thrown if an erasure would take the data from work that has not ended. The message names that work.
public final class ErasureRefusedException extends IllegalStateException {
    public ErasureRefusedException(String message) {
        super(message);
    }
}
