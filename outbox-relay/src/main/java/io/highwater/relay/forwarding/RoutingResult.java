package io.highwater.relay.forwarding;

import io.highwater.router.internal.OutboxRow;
import org.apache.kafka.clients.producer.ProducerRecord;

/// What becomes of one change event.
public sealed interface RoutingResult {
    /// An outbox row that can be sent as it is.
    record Forward(OutboxRow row, ProducerRecord<byte[], byte[]> record) implements RoutingResult {}

    /// An outbox row that can never be sent as it is.
    record Refuse(QuarantineCause refusal) implements RoutingResult {}

    /// Not an inserted row: a heartbeat, a logical message, an update or delete by hand. Or a row that
    /// a backfill has found in its topic.
    record Skip() implements RoutingResult {}
}
