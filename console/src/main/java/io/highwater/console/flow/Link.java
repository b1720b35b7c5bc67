package io.highwater.console.flow;

/// The kinds of things that can stop the flow.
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
