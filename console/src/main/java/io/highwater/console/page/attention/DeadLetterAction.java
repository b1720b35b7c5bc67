package io.highwater.console.page.attention;

import io.highwater.kafka.redrive.DeadLetter;

/// What an operator can decide about a dead letter.
enum DeadLetterAction {
    REDRIVE("Redrive"),
    DISCARD("Discard");

    private final String label;

    DeadLetterAction(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    boolean isDiscard() {
        return this == DISCARD;
    }

    boolean isOpenTo(DeadLetter letter) {
        return isDiscard() || !letter.staysForGood();
    }
}
