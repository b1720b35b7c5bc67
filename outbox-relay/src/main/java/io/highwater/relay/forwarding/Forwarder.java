package io.highwater.relay.forwarding;

import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.RecordChangeEvent;
import org.apache.kafka.connect.source.SourceRecord;

/// Sends the batches of one engine run. Batches come on the engine's thread.
public interface Forwarder extends DebeziumEngine.ChangeConsumer<RecordChangeEvent<SourceRecord>> {
    /// Makes the batch in flight, if there is one, end with a {@link ForwardingStoppedException}. From any thread.
    void stop();
}
