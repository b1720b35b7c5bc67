package io.highwater.broker.core.raft;

import io.highwater.broker.core.InvariantViolation;
import io.highwater.broker.protocol.wire.Records;

/// This node's replica of the metadata log: its flushed offset, its high watermark, and the voter set in it.
final class LocalReplica {
    private final ReplicaKey key;
    private final RaftLog log;
    private final VoterSetHistory voters;
    private long flushed;
    private long highWatermark;
    private boolean hasCaughtUp;

    /// Treats the initial log as flushed, because it was read from disk.
    LocalReplica(ReplicaKey key, VoterSet configured, RaftLog log) {
        this.key = key;
        this.log = log;
        this.voters = new VoterSetHistory(configured, log.voters());
        this.flushed = log.end().offset();
        this.highWatermark = log.snapshot().offset();
    }

    ReplicaKey key() {
        return key;
    }

    RaftLog log() {
        return log;
    }

    LogPosition end() {
        return log.end();
    }

    VoterSet voters() {
        return voters.current();
    }

    VoterSet votersAt(long offset) {
        return voters.at(offset);
    }

    boolean areVotersSettled() {
        return voters.isSettled(highWatermark);
    }

    boolean isVoter() {
        return voters().contains(key);
    }

    /// Whether this replica may become the leader. A removed voter may until its removal is committed, because only
    /// its log may be long enough (Ongaro 2014, §4.2.2). It may not if its node id is still in the voter set for
    /// another directory, because it would be counted as that voter.
    boolean mayLead() {
        return isVoter() || (!areVotersSettled() && voters.previous().contains(key) && !isNodeAVoter());
    }

    private boolean isNodeAVoter() {
        return voters().voter(key.id()).isPresent();
    }

    /// Returns the replica's standing, assuming that there is a quorum.
    Standing standing() {
        if (!hasCaughtUp) {
            return Standing.CATCHING_UP;
        }
        boolean hasVote = isVoter() && votersAt(highWatermark).contains(key);
        return isNodeAVoter() && !hasVote ? Standing.AWAITING_VOTE : Standing.SOUND;
    }

    /// Returns the offset before which all records are on stable storage.
    long flushed() {
        return flushed;
    }

    boolean isFlushed() {
        return flushed >= end().offset();
    }

    long highWatermark() {
        return highWatermark;
    }

    /// Records a flush. The offset is capped at the log end, because the flush may predate a truncation.
    void flushed(long nextOffset) {
        flushed = Math.max(flushed, Math.min(nextOffset, end().offset()));
    }

    /// @return whether there were any records to append
    boolean append(Records records) {
        if (records.sizeInBytes() == 0) {
            return false;
        }
        log.append(records).forEach(voters::add);
        return true;
    }

    void appendLeaderChange(int epoch, EpochElection ballot) {
        log.appendLeaderChange(epoch, key.id(), voters(), ballot.granting());
    }

    void appendVoters(int epoch, VoterSet changed) {
        long offset = end().offset();
        log.appendVoters(epoch, changed);
        voters.add(new RaftLog.VotersAt(offset, changed));
    }

    /// Truncates records that the leader does not have. Such records are never committed.
    void truncateToHistoryOf(LogPosition leadersEnd) {
        LogPosition ours = log.endOf(leadersEnd.epoch());
        long offset = ours.epoch() == leadersEnd.epoch() ? Math.min(ours.offset(), leadersEnd.offset()) : ours.offset();
        if (offset < highWatermark) {
            throw new InvariantViolation(
                    "the leader's history asks to cut the log off at %s, before the high watermark %s"
                            .formatted(offset, highWatermark));
        }
        log.truncateTo(offset);
        voters.truncateTo(offset);
        flushed = Math.min(flushed, offset);
    }

    void installSnapshot(LogPosition snapshot) {
        voters.startAnew(snapshot.offset(), log.installSnapshot(snapshot));
        flushed = snapshot.offset();
        highWatermark = Math.max(highWatermark, snapshot.offset());
    }

    /// Advances the high watermark to `offset`, but not beyond the log end.
    ///
    /// @return whether the high watermark has advanced
    boolean commit(long offset) {
        long committed = Math.min(offset, end().offset());
        hasCaughtUp |= offset > 0 && committed == offset;
        if (committed <= highWatermark) {
            return false;
        }
        highWatermark = committed;
        return true;
    }
}
