package io.highwater.listeners.internal.decode;

import io.highwater.outbox.Envelope;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// A record with its decoded message.
///
/// @param unwrapped the record for the handler, with only the payload as its value, and the attributes as headers
/// @param payload the decoded message, or `KafkaNull` for a tombstone
/// @param once whether the inbox deduplicates the message
public record Delivery(
        ConsumerRecord<byte[], byte[]> record,
        ConsumerRecord<byte[], byte[]> unwrapped,
        Envelope envelope,
        Object payload,
        boolean once) {}
