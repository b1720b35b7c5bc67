package io.highwater.broker.log.directory;

import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;

/// A copy of a partition from another log directory that was still unfinished when the broker stopped. The directory's
/// name may hold only part of the topic name, so the id identifies the topic.
///
/// @param topicId the topic id, [Uuid#ZERO] if unknown
/// @param path the copy's directory
public record UnfinishedCopy(Uuid topicId, int partition, Path path) {}
