package io.highwater.broker.log.recovery;

import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.log.producer.ProducerSnapshots;
import io.highwater.broker.log.producer.ProducerStateManager;
import io.highwater.broker.log.segment.LogSegments;

/// A recovered log that is ready for use.
///
/// @param segments at least one segment; the last is the active one
/// @param logStartOffset the first offset that can be fetched
/// @param nextOffset the log end offset
/// @param recoveryPoint the offset before which all records are known to be durable
/// @param producers the producer state as of `nextOffset`
/// @param snapshots the producer snapshots on disk
/// @param epochs the leader epochs as of `nextOffset`
/// @param epochsVersionOnDisk the version of the epochs in the checkpoint file; outdated if recovery found more
public record RecoveredLog(
        LogSegments segments,
        long logStartOffset,
        long nextOffset,
        long recoveryPoint,
        ProducerStateManager producers,
        ProducerSnapshots snapshots,
        LeaderEpochCache epochs,
        long epochsVersionOnDisk) {}
