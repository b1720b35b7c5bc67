package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.Envelope;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// A record with its decoded message.
///
/// @param once whether it is passed over if the inbox knows it
public record Delivery(ConsumerRecord<byte[], byte[]> record, Envelope envelope, Object payload, boolean once) {}
