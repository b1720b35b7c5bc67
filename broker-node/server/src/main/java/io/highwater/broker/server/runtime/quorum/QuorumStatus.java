package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.LeaderState.ReplicaProgress;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.VoterSet;
import java.util.Collection;
import java.util.OptionalInt;

/// The quorum as this node sees it.
///
/// @param epoch         the newest epoch
/// @param leaderId      its leader, where known
/// @param highWatermark everything before it is committed; -1 on a new leader that does not know it yet
/// @param nextOffset    the end of the log here
/// @param replicas      what is known of the others; nothing unless this node leads
/// @param nowMs         when this was so
/// @param clockMs       what to add to times in `replicas` to get those of the wall clock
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
