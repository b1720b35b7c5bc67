package io.highwater.console.flow;

/// The kinds of component that can stall the message flow.
public enum Link {
    SERVICE,
    DATABASE,
    /// The relay's process.
    RELAY,
    /// One source of the relay.
    SOURCE,
    TOPIC,
    BROKERS,
    CONSUMER,
    PROVIDER
}
