package io.highwater.relay.forwarding;

import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.RecordChangeEvent;
import org.apache.kafka.connect.source.SourceRecord;

/// Sends the batches of one engine run. Batches arrive on the engine's thread.
public interface Forwarder extends DebeziumEngine.ChangeConsumer<RecordChangeEvent<SourceRecord>> {
    /// Aborts any batch in flight with a {@link ForwardingStoppedException}. May be called from any thread.
    void stop();
}
