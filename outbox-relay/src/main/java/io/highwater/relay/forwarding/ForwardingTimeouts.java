package io.highwater.relay.forwarding;

import java.time.Duration;

/// How long a forwarder waits for a missing topic and for the broker.
///
/// @param topic how long a topic may be missing before its rows are quarantined
/// @param broker how long a record may remain unacknowledged before the run is restarted
/// @param betweenLookups the delay between two lookups of a topic
public record ForwardingTimeouts(Duration topic, Duration broker, Duration betweenLookups) {}
