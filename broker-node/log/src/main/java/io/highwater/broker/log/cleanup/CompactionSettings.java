package io.highwater.broker.log.cleanup;

/// The memory limits, hash secret and start time of one compaction.
///
/// @param mapBytes    memory for the newest offset of each key
/// @param bufferBytes size of the read buffer, and of the write buffer
/// @param secret0     first half of the secret for hashing keys, new for each run
/// @param secret1     second half of that secret
/// @param nowMs       start time, in milliseconds since the epoch
public record CompactionSettings(long mapBytes, int bufferBytes, long secret0, long secret1, long nowMs) {}
