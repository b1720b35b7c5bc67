package io.highwater.relay.lease;

import java.time.Instant;

/// The last writer of an offset under a source name. A name has one transactional id and one offset per cluster, so two
/// owners would fence each other forever.
///
/// @param at the time of the write, by the writer's clock. A running relay stores an offset with every heartbeat
public record Claim(SourceIdentity owner, Instant at) {}
