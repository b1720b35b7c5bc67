package io.highwater.broker.server.runtime.partition;

/// The role of a replica whose partition has no leader, or no known leader yet.
public record Leaderless(int leaderEpoch, long highWatermark) implements Role {}
