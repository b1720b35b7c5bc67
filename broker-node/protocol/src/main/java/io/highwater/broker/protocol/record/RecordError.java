package io.highwater.broker.protocol.record;

/// An invalid record that caused its batch to be rejected.
///
/// @param index the record's index in the batch, starting at 0
/// @param message the error message for the producer
public record RecordError(int index, String message) {}
