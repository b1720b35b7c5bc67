package io.highwater.broker.core.share;

import io.highwater.broker.core.InvariantViolation;
import io.highwater.broker.core.share.state.StateBatch;

/// The delivery state of one record.
///
/// ```
///              acquire           accept
///   AVAILABLE ─────────▶ ACQUIRED ───────────────────────────────────▶ ACCEPTED
///     ▲    ▲ lock expires │  │  │ reject; no delivery left    dead letter
///     │    └──────────────┘  │  └────────▶ REJECTED, EXHAUSTED ──────▶ ARCHIVED
///   PAUSED ◀─────────────────┘ release
/// ```
///
/// @param count the delivery count
/// @param session the share session that holds the lock, while the record is acquired
/// @param dueMs when the lock or the back-off expires
record InFlightState(Status status, short count, long session, long dueMs) {
    static final long NEVER = Long.MAX_VALUE;
    static final InFlightState NEW = new InFlightState(Status.AVAILABLE, (short) 0, 0, NEVER);

    enum Status {
        AVAILABLE,
        ACQUIRED,
        PAUSED,
        ACCEPTED,
        REJECTED,
        EXHAUSTED,
        ARCHIVED
    }

    /// Restores a stored state. The reason for archiving is not stored, and is inferred from the delivery count.
    static InFlightState of(StateBatch stored, DeliverySettings settings) {
        var status = switch (stored.state()) {
            case StateBatch.ACKNOWLEDGED -> Status.ACCEPTED;
            case StateBatch.ARCHIVING ->
                stored.deliveryCount() < settings.deliveryLimit() ? Status.REJECTED : Status.EXHAUSTED;
            case StateBatch.ARCHIVED -> Status.ARCHIVED;
            default -> Status.AVAILABLE;
        };
        return new InFlightState(status, stored.deliveryCount(), 0, NEVER);
    }

    /// Returns the state to persist. An acquired record is stored with its state from before the acquisition.
    StateBatch stored(long firstOffset, long lastOffset) {
        var state = switch (status) {
            case AVAILABLE, ACQUIRED, PAUSED -> StateBatch.AVAILABLE;
            case ACCEPTED -> StateBatch.ACKNOWLEDGED;
            case REJECTED, EXHAUSTED -> StateBatch.ARCHIVING;
            case ARCHIVED -> StateBatch.ARCHIVED;
        };
        return new StateBatch(firstOffset, lastOffset, state, (short) (status == Status.ACQUIRED ? count - 1 : count));
    }

    boolean isAvailable() {
        return status == Status.AVAILABLE;
    }

    boolean isHeldBy(long holder) {
        return status == Status.ACQUIRED && session == holder;
    }

    boolean awaitsDeadLetter() {
        return status == Status.REJECTED || status == Status.EXHAUSTED;
    }

    boolean isFinished() {
        return status == Status.ACCEPTED || status == Status.ARCHIVED;
    }

    InFlightState acquired(long holder, long untilMs) {
        return new InFlightState(Status.ACQUIRED, (short) (count + 1), holder, untilMs);
    }

    /// @param type one of the constants of [Acknowledgement]
    InFlightState acknowledged(byte type, DeliverySettings settings, long nowMs) {
        return switch (type) {
            case Acknowledgement.GAP -> archived();
            case Acknowledgement.ACCEPT -> in(Status.ACCEPTED);
            case Acknowledgement.RELEASE ->
                settings.backoffMs() > 0 && count < settings.deliveryLimit()
                        ? new InFlightState(Status.PAUSED, count, 0, nowMs + settings.pauseMs(count))
                        : unlocked(settings);
            case Acknowledgement.REJECT -> givenUp(Status.REJECTED, settings);
            case Acknowledgement.RENEW -> new InFlightState(status, count, session, nowMs + settings.lockMs());
            default -> throw new InvariantViolation("the type of an acknowledgement was not checked: " + type);
        };
    }

    /// Returns the state after the lock or the back-off has expired.
    InFlightState unlocked(DeliverySettings settings) {
        return count < settings.deliveryLimit() ? in(Status.AVAILABLE) : givenUp(Status.EXHAUSTED, settings);
    }

    InFlightState archived() {
        return in(Status.ARCHIVED);
    }

    private InFlightState givenUp(Status cause, DeliverySettings settings) {
        return settings.hasDeadLetters() ? in(cause) : archived();
    }

    private InFlightState in(Status next) {
        return new InFlightState(next, count, 0, NEVER);
    }
}
