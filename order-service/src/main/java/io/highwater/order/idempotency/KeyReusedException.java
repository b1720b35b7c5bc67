package io.highwater.order.idempotency;

/// Thrown when an idempotency key is reused with a different request.
public final class KeyReusedException extends RuntimeException {
    KeyReusedException() {
        super("the Idempotency-Key was used for another request");
    }
}
