package io.highwater.testkit.internal.bridge;

import java.util.List;
import java.util.Map;

/// A broker in the isolating class loader. Faults apply to none of these calls. Thread-safe.
public interface RunningBroker {
    String bootstrapServers();

    /// Creates a topic, unless it exists.
    void createTopic(String topic, int partitions);

    /// Returns the sorted topic names, without the internal topics of the broker and the relay.
    List<String> topics();

    /// Returns the committed records since [#forgetRecords], by partition and offset; empty for an unknown topic.
    List<StoredRecord> records(String topic);

    /// Hides the existing records from [#records].
    void forgetRecords();

    /// Sends a record, and returns when it is stored.
    void send(String topic, String key, byte[] value, Map<String, String> headers);

    /// @throws IllegalArgumentException if the rule names an unknown API or error
    void inject(FaultRule rule);

    /// Starts a relay, which connects in the background.
    ///
    /// @throws IllegalStateException if the database is not prepared for a relay
    RunningRelay startRelay(String jdbcUrl, String user, String password);

    /// Stops the broker and deletes its files.
    void close();
}
