package io.highwater.relay.backfill;

import java.time.Instant;
import java.util.List;

/// Reads what the topics hold, for a backfill. Every call may throw a `ForwardingFailedException`.
interface SentRecordReader extends AutoCloseable {
    /// The record of a row. Its time is part of its name, because a service may write one message twice on purpose.
    record Sent(String id, Instant created, long offset) {}

    /// Reads up to the end that the partition had when it was opened.
    interface Partition {
        /// The next records, `most` at most; none at the end.
        List<Sent> next(int most);
    }

    /// @param wholeAfter the topic has dropped no row that was created after this time
    record Topic(List<Partition> partitions, Instant wholeAfter) {}

    /// From the first record at or after `from`. Without partitions if the topic is missing or may not be read.
    Topic open(String topic, Instant from);

    /// Tells the operator, once for a topic.
    void mayRepeat(String topic, String why);

    @Override
    void close();
}
