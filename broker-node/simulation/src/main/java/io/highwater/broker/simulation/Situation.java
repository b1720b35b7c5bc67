package io.highwater.broker.simulation;

/// Rare situations that only some runs reach. A checker proves nothing about a situation that never occurs.
public enum Situation {
    /// A client has read a record of more than 256 KiB.
    LARGE_RECORD_READ,
    /// A node was in service while one of its log directories had failed.
    DIRECTORY_FAILED,
    /// A replica moved to another log directory of its node.
    REPLICA_CHANGED_DIRECTORY,
    /// A read failed while a group coordinator was loading.
    GROUP_LOG_UNREADABLE,
    /// A read failed while a transaction coordinator was loading.
    TRANSACTION_LOG_UNREADABLE,
    /// A consumer group reassigned a partition from one member to another.
    PARTITION_HANDED_OVER,
    /// The authorizer denied a write.
    WRITE_DENIED,
    /// The authorizer denied a read.
    READ_DENIED,
    /// A node was healthy again after its disk had been replaced.
    DISK_REPLACED,
    /// A group fetched its offset for a recreated topic.
    TOPIC_MADE_ANEW,
    /// A coordinator that had loaded with a wrong clock accepted a commit after the clock was corrected.
    CLOCK_CORRECTED,
    /// A share consumer got a record that had been delivered before.
    RECORD_REDELIVERED,
    /// A dead letter of a share group was read.
    DEAD_LETTER_READ,
    /// Records were downloaded from the object store.
    HISTORY_DOWNLOADED,
    /// A replica prepared to start its local log after the records in the object store.
    HISTORY_SKIPPED,
    /// Retention advanced the start offset of a tiered log.
    HISTORY_EXPIRED,
    /// A record was served that had survived a restore only in the object store.
    HISTORY_RESUMED,
    /// A log had diverged from the object store, and both versions were kept.
    HISTORY_ABANDONED,
    /// The last leader lost acknowledged records that another replica had kept.
    LAST_LEADER_BEHIND,
    /// All nodes lost power at the same instant.
    BLACKOUT
}
