package io.highwater.notification.delivery;

/// The status of a delivery.
///
/// ```
///            ┌─ sent ────────────────────────────────────────────► SENT
/// PENDING ───┼─ permanent ───────────────────────────────────────► UNDELIVERABLE
///            ├─ misconfigured ───────────────────────────────────► PARKED
///            └─ retryable, unknown ─► DEAD_LETTERED
///                                          │ scheduled, by its dead letter or when that does not come
///            ┌─ sent ─► SENT               ▼
///            ├─ permanent ─► UNDELIVERABLE ◄── RETRYING ◄─┐
///            └─ misconfigured, last attempt ─► PARKED      └─ retryable, unknown
/// ```
///
/// The worker attempts `PENDING` once; the dead letter worker attempts `RETRYING` until the attempts are used up. An
/// operator can bring any dead letter back to `RETRYING`, with all attempts before it.
public enum DeliveryStatus {
    /// Waits for its first attempt, or for one in place of an attempt that was cut off.
    PENDING,
    /// Failed and published on the dead letter topic.
    DEAD_LETTERED,
    /// In the hands of the dead letter worker.
    RETRYING,
    /// The provider has it. Final, unless it reports later that it could not deliver it: that is a failed attempt.
    SENT,
    /// The provider refuses it for good, or the user does not want it any more; final.
    UNDELIVERABLE,
    /// Given up after the last attempt, or refused because of our own set-up; waits for an operator.
    PARKED;

    /// Whether nothing happens any more unless an operator wants it.
    public boolean hasEnded() {
        return this == SENT || this == UNDELIVERABLE || this == PARKED;
    }

    /// Whether it failed and has not ended well.
    public boolean isDeadLetter() {
        return this == DEAD_LETTERED || this == RETRYING || this == PARKED;
    }
}
