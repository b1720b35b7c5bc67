package io.highwater.broker.log.directory;

import io.highwater.broker.log.LogState;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;

/// A partition found in a log directory.
///
/// @param path the partition's directory
/// @param topicId the topic id, [Uuid#ZERO] if unknown
/// @param state the checkpointed state with which to open the log
/// @param highWatermark the last known high watermark, 0 if unknown
public record HostedPartition(TopicPartition partition, Path path, Uuid topicId, LogState state, long highWatermark) {}
