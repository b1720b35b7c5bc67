package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.raft.RaftSettings;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.server.runtime.peer.Peer;
import java.util.List;
import java.util.function.Supplier;

/// This node's configuration for the metadata quorum.
///
/// @param configured supplies the voters, only while the log has none; may be slow
/// @param addresses the configured voter addresses, which override the log's because they change with the configuration
/// @param contacts nodes to query for the leader, in addition to the voters in the log
/// @param bytesPerSnapshot the growth of the metadata log that triggers a snapshot
public record QuorumSetup(
        int nodeId,
        Supplier<VoterSet> configured,
        List<Peer> addresses,
        Supplier<List<Peer>> contacts,
        RaftSettings settings,
        long bytesPerSnapshot) {}
