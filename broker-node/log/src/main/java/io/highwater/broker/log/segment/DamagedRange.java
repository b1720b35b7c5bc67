package io.highwater.broker.log.segment;

/// A corrupt byte range in a segment.
///
/// @param position the position of the first corrupt byte
/// @param end the position after the last byte that is lost as a result
/// @param offset the first lost offset, as far as it can be determined
/// @param reason a human-readable description of the corruption
public record DamagedRange(int position, int end, long offset, String reason) {}
