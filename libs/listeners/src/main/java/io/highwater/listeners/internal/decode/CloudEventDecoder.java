package io.highwater.listeners.internal.decode;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.message.PayloadReader;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Decodes the records of a listener that accepts only CloudEvents. It checks the type first, so that a malformed event
/// of a type that the listener skips does not become a dead letter.
public record CloudEventDecoder(Routes routes, PayloadReader payloads) implements RecordDecoder {
    @Override
    public Optional<Delivery> decode(ConsumerRecord<byte[], byte[]> record) {
        var event = CloudEventRecord.of(record);
        // Without a type, reading the envelope throws an exception that names the missing attribute.
        var type = event.type().orElseGet(() -> envelopeOf(event.inBinaryMode()).type());
        return routeOf(record, type).map(route -> {
            Records.refuseOversized(record);
            var unwrapped = event.inBinaryMode();
            var envelope = envelopeOf(unwrapped);
            var payload = route.type() == Envelope.class ? envelope : route.decode(unwrapped.value(), type, payloads);
            return new Delivery(record, unwrapped, envelope, payload, route.once());
        });
    }

    @Override
    public boolean isForAHandler(ConsumerRecord<byte[], byte[]> record) {
        try {
            return record.value() != null
                    && CloudEventRecord.of(record)
                            .type()
                            .flatMap(type -> routeOf(record, type))
                            .isPresent();
        } catch (UndecodableMessageException _) { // Its type is unreadable, or of an unknown version.
            return false;
        }
    }

    private Optional<Routes.Route> routeOf(ConsumerRecord<byte[], byte[]> record, String type) {
        if (!CloudEventRecord.isTombstone(record)) {
            return routes.find(record.topic(), type);
        }
        return Optional.of(routes.tombstones()
                // A default handler that reads the payload would mistake a tombstone for an empty value.
                .or(() -> routes.find(record.topic(), type).filter(route -> route.type() == Envelope.class))
                .orElseThrow(Routes::unexpectedTombstone));
    }

    private static Envelope envelopeOf(ConsumerRecord<byte[], byte[]> binary) {
        return Records.envelopeOf(binary, binary.headers());
    }
}
