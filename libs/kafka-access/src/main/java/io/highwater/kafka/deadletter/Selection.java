package io.highwater.kafka.deadletter;

/// What an operator wants to do, and with which dead letters.
///
/// @param topic the dead letter topic
/// @param group the group that failed; empty for all. A redrive also gives it the dead letters that name no group
/// @param text a text in the id, type, message id, key or cause; empty for all
public record Selection(Action action, String topic, String group, String text) {

    /// What happens to the selected dead letters.
    public enum Action {
        /// Redrives those that no later record of their key has overtaken.
        REDRIVE,

        REDRIVE_IN_ANY_ORDER,
        DISCARD
    }
}
