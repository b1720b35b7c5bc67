package io.highwater.console.deadletter;

import io.highwater.kafka.redrive.DeadLetter;

/// An operator's action on a dead letter.
public enum DeadLetterAction {
    REDRIVE("Redrive"),
    DISCARD("Discard");

    private final String label;

    DeadLetterAction(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    public boolean isDiscard() {
        return this == DISCARD;
    }

    boolean isOpenTo(DeadLetter letter) {
        return isDiscard() || !letter.staysForGood();
    }
}
