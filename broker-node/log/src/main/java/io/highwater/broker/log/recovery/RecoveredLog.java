package io.highwater.broker.log.recovery;

import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.log.producer.ProducerSnapshots;
import io.highwater.broker.log.producer.ProducerStateManager;
import io.highwater.broker.log.segment.LogSegments;

/// A log that is ready for use.
///
/// @param segments       at least one; the last is active
/// @param logStartOffset first offset that readers may ask for
/// @param nextOffset     offset of the next record
/// @param recoveryPoint  everything before is known to be durable
/// @param producers      as of `nextOffset`
/// @param snapshots      of the producers, as they lie on the disk
/// @param epochs         as of `nextOffset`
/// @param epochsVersionOnDisk version of the epochs that their file holds; an older one when recovery found more
public record RecoveredLog(
        LogSegments segments,
        long logStartOffset,
        long nextOffset,
        long recoveryPoint,
        ProducerStateManager producers,
        ProducerSnapshots snapshots,
        LeaderEpochCache epochs,
        long epochsVersionOnDisk) {}
