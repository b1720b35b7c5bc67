package io.highwater.console.deadletter;

import io.highwater.kafka.deadletter.Selection;

/// An operator's action on a dead letter.
public enum DeadLetterAction {
    REDRIVE("Redrive", Selection.Action.REDRIVE),
    REDRIVE_IN_ANY_ORDER("Redrive", Selection.Action.REDRIVE_IN_ANY_ORDER),
    DISCARD("Discard", Selection.Action.DISCARD);

    private final String label;
    private final Selection.Action action;

    DeadLetterAction(String label, Selection.Action action) {
        this.label = label;
        this.action = action;
    }

    String label() {
        return label;
    }

    Selection.Action action() {
        return action;
    }

    public boolean isDiscard() {
        return this == DISCARD;
    }

    boolean isInAnyOrder() {
        return this == REDRIVE_IN_ANY_ORDER;
    }
}
