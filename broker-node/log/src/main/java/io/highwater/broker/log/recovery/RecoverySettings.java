package io.highwater.broker.log.recovery;

/// The inputs to a log's recovery.
///
/// @param logStartOffset the log start offset from the log directory's checkpoint; 0 if it has none
/// @param recoveryPoint the checkpointed offset before which all records were flushed; 0 if there is none
/// @param cleanShutdown whether the previous broker closed all logs
/// @param gapless whether every offset of the log has a record: true unless the topic is compacted
/// @param indexIntervalBytes the bytes of records between two index entries
/// @param maxIndexBytes the size at which an index is full
/// @param nowMs the current time, in case a segment has to be created
public record RecoverySettings(
        long logStartOffset,
        long recoveryPoint,
        boolean cleanShutdown,
        boolean gapless,
        int indexIntervalBytes,
        int maxIndexBytes,
        long nowMs) {}
