package io.highwater.broker.log.segment;

/// The location of a batch in its segment.
///
/// @param position the file position of the batch's first byte
/// @param size the batch's total size in bytes
/// @param baseOffset the offset of the batch's first record
public record BatchPosition(int position, int size, long baseOffset) {}
