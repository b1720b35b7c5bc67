package io.highwater.testkit;

import io.highwater.testkit.internal.bridge.StoredRecord;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// A [RecordSource] that reads from an embedded broker.
record BrokerRecords(EmbeddedBroker broker) implements RecordSource {
    @Override
    public List<String> topics() {
        return broker.running().topics();
    }

    @Override
    public List<StoredRecord> records(String topic) {
        return broker.running().records(topic);
    }

    @Override
    public PayloadFormat payloadFormat() {
        return broker.payloadFormat();
    }

    @Override
    public void awaitCommitted(Duration timeout) {
        broker.awaitRelays(timeout);
    }

    @Override
    public List<String> notes() {
        return Stream.concat(
                        broker.relays().stream().map(relay -> "Relay: " + relay),
                        broker.faults().active().stream().map(fault -> "Active fault: " + fault))
                .toList();
    }
}
