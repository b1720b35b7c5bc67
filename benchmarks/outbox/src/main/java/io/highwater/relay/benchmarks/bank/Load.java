package io.highwater.relay.benchmarks.bank;

/// A workload for the application.
///
/// @param perSecond the target transactions per second; 0 for no limit
/// @param events the number of events per transaction
public record Load(int seconds, int perSecond, int events) {}
