package io.highwater.relay.forwarding;

import java.time.Duration;

/// How long to wait before something is held to be wrong.
///
/// @param topic  how long a topic may be missing before its rows are quarantined
/// @param broker how long a record may be without an acknowledgement before the run is given up and begun anew
/// @param betweenLookups between two questions for a topic
public record ForwardingTimeouts(Duration topic, Duration broker, Duration betweenLookups) {}
