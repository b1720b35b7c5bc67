package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.LeaderState.ReplicaProgress;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.VoterSet;
import java.util.Collection;
import java.util.OptionalInt;

/// A snapshot of this node's view of the quorum.
///
/// @param epoch the latest epoch
/// @param leaderId the leader of that epoch, if known
/// @param highWatermark the end of the committed records; -1 on a new leader that does not know it yet
/// @param nextOffset the end offset of the local log
/// @param replicas the state of the other replicas; empty unless this node leads
/// @param nowMs the time of this snapshot
/// @param clockMs the offset that converts the times in `replicas` to wall-clock time
public record QuorumStatus(
        ReplicaKey self,
        int epoch,
        OptionalInt leaderId,
        long highWatermark,
        long nextOffset,
        VoterSet voters,
        Collection<ReplicaProgress> replicas,
        long nowMs,
        long clockMs) {}
