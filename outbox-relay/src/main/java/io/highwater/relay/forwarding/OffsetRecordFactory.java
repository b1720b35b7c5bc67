package io.highwater.relay.forwarding;

import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;

/// Makes the last record of each transaction.
public interface OffsetRecordFactory {
    /// The record which says that everything up to an event was sent.
    ///
    /// @param sent the other records of the transaction that are on their way, so the producer knows their topics
    ProducerRecord<byte[], byte[]> after(SourceRecord event, List<ProducerRecord<byte[], byte[]>> sent);
}
