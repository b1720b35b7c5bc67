package io.highwater.relay.forwarding;

import java.time.Duration;

/// How long a forwarder waits for the broker.
///
/// @param broker how long a record may remain unacknowledged before the run is restarted
/// @param betweenLookups the delay between two lookups of a topic
public record ForwardingTimeouts(Duration broker, Duration betweenLookups) {}
