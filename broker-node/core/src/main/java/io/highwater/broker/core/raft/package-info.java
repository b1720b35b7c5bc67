/// The Raft quorum that replicates the metadata log: leader election, commitment and voter changes.
///
/// This is Kafka's pull-based Raft: followers fetch from the leader, and a fetch acknowledges all earlier records.
/// Events go in and effects come out; a seed reproduces every run. Start at [io.highwater.broker.core.raft.Raft].
///
/// Source: KIP-595 (pull-based Raft), KIP-996 (pre-vote), KIP-853 (voters in the log), KIP-630 (snapshots); Ongaro,
/// "Consensus: Bridging Theory and Practice", 2014.
@NullMarked
package io.highwater.broker.core.raft;

import org.jspecify.annotations.NullMarked;
