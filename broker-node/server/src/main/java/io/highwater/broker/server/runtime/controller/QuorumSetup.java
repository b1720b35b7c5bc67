package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.raft.RaftSettings;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.server.runtime.peer.Peer;
import java.util.List;
import java.util.function.Supplier;

/// How this node takes part in the quorum of the metadata log.
///
/// @param nodeId           of this node
/// @param configured       the voters, asked only while the log does not name them; may take its time
/// @param addresses        where the configuration says that voters are; it comes before the log, because addresses
///                         change with the configuration
/// @param contacts         other nodes that can name the leader, besides the voters in the log
/// @param bytesPerSnapshot how much the metadata log grows before a snapshot takes its place
public record QuorumSetup(
        int nodeId,
        Supplier<VoterSet> configured,
        List<Peer> addresses,
        Supplier<List<Peer>> contacts,
        RaftSettings settings,
        long bytesPerSnapshot) {}
