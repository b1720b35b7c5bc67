package io.highwater.testkit;

import io.highwater.testkit.internal.bridge.StoredRecord;
import java.time.Duration;
import java.util.List;

/// The source of the records that a [Published] selects from.
interface RecordSource {
    /// Returns the topic names, sorted.
    List<String> topics();

    /// Returns the current test's records of a topic, sorted by partition and offset.
    List<StoredRecord> records(String topic);

    PayloadFormat payloadFormat();

    /// Waits until all committed outbox rows are available as records.
    void awaitCommitted(Duration timeout);

    /// Returns diagnostic lines for the message of a failed assertion.
    List<String> notes();
}
