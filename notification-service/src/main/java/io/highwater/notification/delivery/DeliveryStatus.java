package io.highwater.notification.delivery;

/// The status of a delivery.
///
/// ```
///            ┌─ sent ────────────────────────────────────────────► SENT
/// PENDING ───┼─ permanent ───────────────────────────────────────► UNDELIVERABLE
///            ├─ misconfigured ───────────────────────────────────► PARKED
///            └─ retryable, unknown ─► DEAD_LETTERED
///                                          │ dead letter consumed, or presumed lost
///            ┌─ sent ─► SENT               ▼
///            ├─ permanent ─► UNDELIVERABLE ◄── RETRYING ◄─┐
///            └─ misconfigured, last attempt ─► PARKED      └─ retryable, unknown
/// ```
///
/// The worker attempts `PENDING` once; the dead letter worker attempts `RETRYING` up to the maximum attempts. An
/// operator can redrive any dead letter to `RETRYING`, with a full set of new attempts.
public enum DeliveryStatus {
    /// Waits for its first attempt, or for the repetition of one whose outcome was never stored.
    PENDING,
    /// Failed and was published to the dead letter topic.
    DEAD_LETTERED,
    /// Is being retried by the dead letter worker.
    RETRYING,
    /// Accepted by the provider. Final, unless a receipt reports a failure, which counts as a failed attempt.
    SENT,
    /// Rejected permanently by the provider, or dropped after an opt-out; final.
    UNDELIVERABLE,
    /// Failed its last attempt or hit a configuration error; waits for an operator.
    PARKED;

    /// Whether no further attempt is scheduled.
    public boolean hasEnded() {
        return this == SENT || this == UNDELIVERABLE || this == PARKED;
    }

    /// Whether the delivery has failed and can still be retried or redriven.
    public boolean isDeadLetter() {
        return this == DEAD_LETTERED || this == RETRYING || this == PARKED;
    }
}
