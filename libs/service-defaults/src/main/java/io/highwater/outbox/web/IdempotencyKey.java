package io.highwater.outbox.web;

import java.util.function.Supplier;

/// A parameter that makes a controller method safe to repeat, by the request's `Idempotency-Key` header. Keys belong to
/// the request's principal. A malformed key is answered with 400 before the method is called.
///
/// Source: draft-ietf-httpapi-idempotency-key-header.
public interface IdempotencyKey {
    /// The name of the header.
    String HEADER = "Idempotency-Key";

    /// Runs `action` in a transaction, which also stores its result as JSON. A repeated request gets that result
    /// instead. If `action` throws, nothing is stored, and the key can be used again. A request without the header
    /// only gets the transaction. After a serialization failure, `action` runs again in a new one, so it must load
    /// what it changes.
    ///
    /// @param request what a repetition must have in common with the first request, besides its method, path and
    ///     query: usually the `@RequestBody`. It is compared as JSON
    /// @param resultType a class that can be read back from its JSON
    /// @throws RefusedRequestException with 409 while the first request with this key is running, and with
    ///     422 if the key was used for another request
    <T> T once(Object request, Class<T> resultType, Supplier<T> action);

    /// Whether a request with this key has been committed, so that [#once] would not run its action.
    boolean isUsed();

    /// Returns this key as that of another owner than the principal, such as the customer for whom an operator acts.
    IdempotencyKey ownedBy(String owner);

    /// Returns this key.
    ///
    /// @throws RefusedRequestException with 400 if the request has none
    IdempotencyKey required();
}
