package io.highwater.relay.backfill;

import java.time.Instant;
import java.util.List;

/// Reads previously sent records for a backfill. Every call may throw a `ForwardingFailedException`.
interface SentRecordReader extends AutoCloseable {
    /// A row's record. Its time is part of its identity, because a service may deliberately write a message twice.
    record Sent(String id, Instant created, long offset) {}

    /// Reads a partition up to the end offset that it had when it was opened.
    interface Partition {
        /// Returns up to `most` further records, or none at the end.
        List<Sent> next(int most);
    }

    /// @param wholeAfter the topic has deleted no record whose row was created after this time
    record Topic(List<Partition> partitions, Instant wholeAfter) {}

    /// Opens a topic at the first record at or after `from`. A missing or unauthorized topic has no partitions.
    Topic open(String topic, Instant from);

    /// Warns that rows may be sent twice, once per topic.
    void mayRepeat(String topic, String why);

    @Override
    void close();
}
