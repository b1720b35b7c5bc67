package io.highwater.relay.forwarding;

import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;

/// Creates the offset record that ends each transaction.
public interface OffsetRecordFactory {
    /// Returns the record that marks everything up to the event as sent.
    ///
    /// @param sent the transaction's other records in flight, for whose topics the producer has metadata
    ProducerRecord<byte[], byte[]> after(SourceRecord event, List<ProducerRecord<byte[], byte[]>> sent);
}
