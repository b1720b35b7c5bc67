package io.highwater.relay.forwarding;

/// Checks whether a topic exists, because a producer cannot distinguish a missing topic from an unreachable broker.
@FunctionalInterface
public interface TopicLookup {
    /// Looks up the topic, blocking for a few seconds at most.
    Presence lookUp(String topic);

    /// Returns the operator-facing reason for the last [Presence#UNREACHABLE].
    default String problem() {
        return "the broker does not answer";
    }

    /// The result of a lookup.
    enum Presence {
        PRESENT,
        ABSENT,
        /// No broker responded.
        UNREACHABLE
    }
}
