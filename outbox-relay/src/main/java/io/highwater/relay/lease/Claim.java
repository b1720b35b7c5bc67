package io.highwater.relay.lease;

import java.time.Instant;

/// The last writer of a position under the name of a source. A name has one transactional id and one position in a
/// cluster, so two owners would fence each other for ever.
///
/// @param at when, by the clock of that relay. One that runs stores a position with every heartbeat
public record Claim(SourceIdentity owner, Instant at) {}
