package io.highwater.relay.benchmarks.bank;

/// What the application is to write.
///
/// @param perSecond transactions that are due each second; 0 for as many as it can
/// @param events    of each transaction
public record Load(int seconds, int perSecond, int events) {}
