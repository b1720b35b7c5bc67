package io.highwater.ledger;

/// Thrown when a [Repair] conflicts with the stored state. Its transaction rolls back; the operator sees the message.
@SuppressWarnings("serial")
public final class RepairRefusedException extends RuntimeException {
    public RepairRefusedException(String why) {
        super(why);
    }
}
