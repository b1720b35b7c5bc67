package io.highwater.outbox.web.internal.idempotency;

import io.highwater.outbox.web.IdempotencyKey;
import io.highwater.outbox.web.RefusedRequestException;
import java.util.function.Supplier;

/// The key of one request.
///
/// @param key the header's value; empty if there is none
/// @param target the request's method, path and query
record RequestKey(IdempotencyKeyStore store, String key, String owner, String target) implements IdempotencyKey {
    @Override
    public <T> T once(Object request, Class<T> resultType, Supplier<T> action) {
        return store.once(this, request, resultType, action);
    }

    @Override
    public boolean isUsed() {
        return !key.isEmpty() && store.contains(this);
    }

    @Override
    public IdempotencyKey ownedBy(String other) {
        return new RequestKey(store, key, other, target);
    }

    @Override
    public IdempotencyKey required() {
        if (key.isEmpty()) {
            throw new RefusedRequestException(HEADER, "must be given");
        }
        return this;
    }
}
