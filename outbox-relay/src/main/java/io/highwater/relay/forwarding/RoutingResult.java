package io.highwater.relay.forwarding;

import io.highwater.router.internal.OutboxRow;
import org.apache.kafka.clients.producer.ProducerRecord;

/// The routing decision for one change event.
public sealed interface RoutingResult {
    /// An outbox row that can be sent.
    record Forward(OutboxRow row, ProducerRecord<byte[], byte[]> record) implements RoutingResult {}

    /// An invalid outbox row, which must be quarantined.
    record Refuse(QuarantineCause refusal) implements RoutingResult {}

    /// An event to ignore: a heartbeat, a logical message, a manual update or delete, or a backfilled row that is
    /// already in its topic.
    record Skip() implements RoutingResult {}
}
