package io.highwater.broker.core.transaction;

import io.highwater.broker.protocol.wire.MalformedMessageException;
import java.util.Arrays;
import java.util.Set;

/// The state of a transactional id's transaction.
///
/// ```
/// EMPTY ──► ONGOING ──► PREPARE_COMMIT ──markers──► COMPLETE_COMMIT ──► ONGOING …
///              └──────► PREPARE_ABORT  ──markers──► COMPLETE_ABORT  ──► ONGOING …
/// ```
public enum TransactionState {
    EMPTY(0, "Empty"),
    ONGOING(1, "Ongoing"),
    PREPARE_COMMIT(2, "PrepareCommit"),
    PREPARE_ABORT(3, "PrepareAbort"),
    COMPLETE_COMMIT(4, "CompleteCommit"),
    COMPLETE_ABORT(5, "CompleteAbort");

    /// States that Apache Kafka has only in memory. Tools may still filter by them.
    private static final Set<String> TRANSIENT = Set.of("Dead", "PrepareEpochFence");

    private final byte id;
    private final String label;

    TransactionState(int id, String label) {
        this.id = (byte) id;
        this.label = label;
    }

    static TransactionState of(byte id) {
        for (var state : values()) {
            if (state.id == id) {
                return state;
            }
        }
        throw new MalformedMessageException("a transaction has the unknown state " + id);
    }

    /// Whether the protocol defines a state with this name.
    public static boolean isLabel(String name) {
        return TRANSIENT.contains(name) || Arrays.stream(values()).anyMatch(state -> state.label.equals(name));
    }

    /// Returns the state's code in the transaction log.
    byte id() {
        return id;
    }

    /// Returns the state's name in the protocol.
    String label() {
        return label;
    }

    /// Whether the commit or abort is decided, and markers have yet to be written.
    boolean isPrepared() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /// Whether partitions still wait for a marker.
    boolean isOpen() {
        return this == ONGOING || isPrepared();
    }
}
