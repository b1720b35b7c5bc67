package io.highwater.ledger;

/// A [Repair] does not fit what is stored. Its transaction is rolled back, and the operator reads the message.
@SuppressWarnings("serial")
public final class RepairRefusedException extends RuntimeException {
    public RepairRefusedException(String why) {
        super(why);
    }
}
