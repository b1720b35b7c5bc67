package io.highwater.broker.protocol.record;

/// The origin of a record's timestamp: producer or broker. `message.timestamp.type` of the topic.
public enum TimestampType {
    /// The producer sets the timestamp.
    CREATE_TIME,
    /// The broker sets the timestamp when it appends the batch.
    LOG_APPEND_TIME
}
