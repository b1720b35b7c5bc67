package io.highwater.testkit.bridge;

import java.util.List;
import java.util.Map;

/// A broker in the isolating class loader. Faults apply to none of these calls. Thread-safe.
public interface RunningBroker {
    String bootstrapServers();

    /// Leaves an existing topic as it is.
    void createTopic(String topic, int partitions);

    /// All but the broker's and the relay's internal ones, sorted.
    List<String> topics();

    /// The committed records since [#forgetRecords], by partition and offset. Empty for an unknown topic.
    List<StoredRecord> records(String topic);

    /// Hides the present records from [#records].
    void forgetRecords();

    /// Returns when the record is stored.
    void send(String topic, String key, byte[] value, Map<String, String> headers);

    /// @throws IllegalArgumentException if the rule names an unknown API or error
    void inject(FaultRule rule);

    /// Returns at once; the relay connects in the background.
    ///
    /// @throws IllegalStateException if the database is not prepared for a relay
    RunningRelay startRelay(String jdbcUrl, String user, String password);

    /// Stops the broker and deletes its files.
    void close();
}
