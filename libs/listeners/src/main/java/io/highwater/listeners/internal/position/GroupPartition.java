package io.highwater.listeners.internal.position;

import org.apache.kafka.common.TopicPartition;

/// A partition, together with the consumer group that reads it.
record GroupPartition(String group, TopicPartition partition) {}
