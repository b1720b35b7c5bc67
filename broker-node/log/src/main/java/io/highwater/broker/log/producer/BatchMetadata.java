package io.highwater.broker.log.producer;

/// The offsets and timestamp of a batch that is already in the log.
///
/// @param timestampMs the batch's largest timestamp
public record BatchMetadata(long baseOffset, long lastOffset, long timestampMs) {}
