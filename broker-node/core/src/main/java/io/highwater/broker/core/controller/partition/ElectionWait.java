package io.highwater.broker.core.controller.partition;

import io.highwater.broker.protocol.TopicPartition;
import java.util.List;

/// The brokers that a leaderless partition's election is waiting for, although one of its replicas is online.
///
/// @param needsAll false if one of the brokers is enough, because each is known to have all committed records
public record ElectionWait(TopicPartition partition, List<Integer> brokers, boolean needsAll) {}
