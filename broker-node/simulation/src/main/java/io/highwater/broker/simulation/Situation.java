package io.highwater.broker.simulation;

/// Rare situations that only some runs reach. A checker proves nothing about a situation that never occurs.
public enum Situation {
    /// A client has read a record of more than 256 KiB.
    LARGE_RECORD_READ,
    /// A node was in service while one of its log directories had failed.
    DIRECTORY_FAILED,
    /// A replica was found in another log directory of its node than before.
    REPLICA_CHANGED_DIRECTORY,
    /// A read failed while a group coordinator loaded.
    GROUP_LOG_UNREADABLE,
    /// A read failed while a transaction coordinator loaded.
    TRANSACTION_LOG_UNREADABLE,
    /// A partition of a consumer group went from one member to another.
    PARTITION_HANDED_OVER,
    /// The authorizer has refused a write.
    WRITE_DENIED,
    /// The authorizer has refused a read.
    READ_DENIED,
    /// A node was healthy again after its disk had been replaced.
    DISK_REPLACED,
    /// A group asked for its offset in a topic that had been made anew.
    TOPIC_MADE_ANEW,
    /// A coordinator that had loaded under a wrong clock took a commit after its correction.
    CLOCK_CORRECTED,
    /// A share consumer got a record that had been delivered before.
    RECORD_REDELIVERED,
    /// A dead letter of a share group was read.
    DEAD_LETTER_READ,
    /// Records came from the object store.
    HISTORY_DOWNLOADED,
    /// A replica set out to begin behind the records in the object store.
    HISTORY_SKIPPED,
    /// Retention moved the start of a tiered log.
    HISTORY_EXPIRED,
    /// A record was served that only the store had kept through a restore.
    HISTORY_RESUMED,
    /// A log had diverged from the store, and both were kept.
    HISTORY_ABANDONED,
    /// The last leader lost acknowledged records that another replica had kept.
    LAST_LEADER_BEHIND
}
