package io.highwater.relay.forwarding;

/// Checks whether a topic exists, because a producer cannot distinguish a missing topic from an unreachable broker.
@FunctionalInterface
public interface TopicLookup {
    /// Looks up the topic, blocking for a few seconds at most.
    Presence lookUp(String topic);

    /// Returns the operator-facing reason for the last [Presence#UNREACHABLE] or [Presence#FORBIDDEN].
    default String problem() {
        return "the broker does not answer";
    }

    /// The result of a lookup.
    enum Presence {
        PRESENT,
        ABSENT,
        /// The relay may not even describe the topic.
        FORBIDDEN,
        /// No broker responded.
        UNREACHABLE
    }
}
