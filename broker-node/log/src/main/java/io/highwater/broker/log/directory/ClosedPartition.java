package io.highwater.broker.log.directory;

import io.highwater.broker.log.recovery.ClosedLog;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;

/// A partition whose log was closed.
///
/// @param log the log's state when it was closed
public record ClosedPartition(TopicPartition partition, Uuid topicId, ClosedLog log) {}
