package io.highwater.broker.core.raft;

import io.highwater.broker.protocol.wire.Records;
import java.util.List;

/// The quorum's view of the metadata log. No method waits for the disk; the flushed offset is reported with
/// [RaftEvent.Flushed].
public interface RaftLog {
    /// Returns the log start offset. Earlier records are in a snapshot.
    long startOffset();

    /// Returns the log end offset, and the epoch of the last record.
    LogPosition end();

    /// Returns the end of the latest epoch that is not later than `epoch`. If the log has none, returns the
    /// snapshot's position, or offset 0 and epoch 0 if no epoch is that old.
    LogPosition endOf(int epoch);

    /// Returns the end position of the latest snapshot, or offset 0 in epoch 0 if there is none.
    LogPosition snapshot();

    /// Returns the voter sets in the snapshot and the log, in order; empty if the node has none yet.
    List<VotersAt> voters();

    /// Appends records from the leader unchanged.
    ///
    /// @return the voter sets among the records, in order
    List<VotersAt> append(Records records);

    /// Appends the first record of a leader's epoch.
    void appendLeaderChange(int epoch, int leaderId, VoterSet voters, List<Integer> granting);

    void appendVoters(int epoch, VoterSet voters);

    /// Removes all records from `offset` on.
    void truncateTo(long offset);

    /// Stores a chunk of a snapshot that is being fetched from the leader. Position 0 restarts the transfer.
    void storeSnapshot(LogPosition snapshot, long position, Records bytes);

    /// Durably replaces the whole log with the completely fetched snapshot.
    ///
    /// @return the snapshot's voter set
    VoterSet installSnapshot(LogPosition snapshot);

    /// A voter set, which takes effect from its record on, whether or not that is committed.
    ///
    /// @param offset the offset of the voters record
    record VotersAt(long offset, VoterSet voters) {}
}
