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

    /// The newest snapshot; position 0 of epoch 0 when there is none.
    LogPosition snapshot();

    /// The sets of voters in the log and its snapshot, in order; none when the node knows none yet.
    List<VotersAt> voters();

    /// Appends what the leader sent, as it is.
    ///
    /// @return the sets of voters that were among the records, in order
    List<VotersAt> append(Records records);

    /// Appends the first record of a leader's epoch.
    void appendLeaderChange(int epoch, int leaderId, VoterSet voters, List<Integer> granting);

    /// Appends a new set of voters.
    void appendVoters(int epoch, VoterSet voters);

    /// Drops everything from `offset` on.
    void truncateTo(long offset);

    /// Keeps a part of a snapshot that is on its way from the leader; position 0 begins anew.
    void storeSnapshot(LogPosition snapshot, long position, Records bytes);

    /// Puts the snapshot, now complete, in the place of everything in the log, durably.
    ///
    /// @return the voters according to it
    VoterSet installSnapshot(LogPosition snapshot);

    /// A voter set, which takes effect from its record on, whether or not that is committed.
    ///
    /// @param offset the offset of the voters record
    record VotersAt(long offset, VoterSet voters) {}
}
