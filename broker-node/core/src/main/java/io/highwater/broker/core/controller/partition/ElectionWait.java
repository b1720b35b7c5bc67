package io.highwater.broker.core.controller.partition;

import io.highwater.broker.protocol.TopicPartition;
import java.util.List;

/// Why a partition has no leader although one of its replicas runs.
///
/// @param needsAll false when one of the brokers is enough, because each is known to have all committed records
public record ElectionWait(TopicPartition partition, List<Integer> brokers, boolean needsAll) {}
