package io.highwater.listeners.internal.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.listeners.internal.decode.Routes.Route;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.message.PayloadReader;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.springframework.kafka.support.KafkaNull;

/// Decodes the records of a listener with a `@RecordMapping`. It also reads CloudEvents, so that a producer can migrate
/// to them without changing its topic.
///
/// @param deserializer the value deserializer; empty for JSON
record MappedRecordDecoder(
        Mapping mapping,
        MappedRoutes routes,
        Optional<ValueDeserializer> deserializer,
        PayloadReader payloads,
        PositionIds positions)
        implements RecordDecoder {
    @Override
    public void assignIds(List<ConsumerRecord<byte[], byte[]>> records) {
        positions.assign(records.stream().filter(this::goesByPosition).toList());
    }

    /// Whether the record needs a position id. A tombstone has no id field, and most tools send it without headers.
    private boolean goesByPosition(ConsumerRecord<byte[], byte[]> record) {
        return (!mapping.namesId() || record.value() == null) && !CloudEventRecord.isCloudEvent(record);
    }

    @Override
    public Optional<Delivery> decode(ConsumerRecord<byte[], byte[]> record) {
        var event = CloudEventRecord.of(unwrap(record));
        var isCloudEvent = CloudEventRecord.isCloudEvent(record);
        var eventType = event.type().filter(_ -> isCloudEvent);
        var type = mapping.typeOf(event.record())
                .filter(_ -> !mapping.assumesHeader() || eventType.isEmpty())
                .or(() -> eventType);
        if (record.value() == null && (!isCloudEvent || CloudEventRecord.isTombstone(record))) {
            return decodeTombstone(record, event.record(), type);
        }
        var found = mapping.assumesHeader() && eventType.isEmpty() && type.isPresent()
                ? routes.findByClassName(record.topic(), type.get())
                : routes.find(record.topic(), type, deserializer.isPresent());
        return found.map(route -> {
            Records.refuseOversized(record);
            var unwrapped = event.inBinaryMode();
            var name = type.orElseGet(route.type()::getSimpleName);
            if (deserializer.isPresent() && unwrapped.value() != null) {
                var payload = deserializer.get().deserialize(unwrapped);
                return deliveryOf(record, unwrapped, type, payload, routes.forPayload(payload));
            }
            if (!isCloudEvent && record.value().length == 0) {
                throw new UndecodableMessageException("the record's value is empty");
            }
            // Debezium sends a row without a payload as a tombstone only if it is configured to.
            var payload = (isCloudEvent ? route : route.withoutNull()).decode(unwrapped.value(), name, payloads);
            return deliveryOf(record, unwrapped, type, payload, route);
        });
    }

    private ConsumerRecord<byte[], byte[]> unwrap(ConsumerRecord<byte[], byte[]> record) {
        if (mapping.isDebezium()) {
            return new DebeziumOutbox(field -> routes.anyClass(type -> payloads.mayRead(type, field)))
                    .unwrap(record, deserializer.isEmpty());
        }
        return deserializer.isEmpty() ? SpringTypeHeader.withoutSecondEncoding(record) : record;
    }

    /// Decodes a tombstone. It deletes its key whatever its type, so only a listener that accepts none may skip it.
    private Optional<Delivery> decodeTombstone(
            ConsumerRecord<byte[], byte[]> record, ConsumerRecord<byte[], byte[]> unwrapped, Optional<String> type) {
        var route = routes.forTombstones();
        if (route.isEmpty()
                && type.isPresent()
                && !CloudEventRecord.isTombstone(record)
                && routes.find(record.topic(), type, deserializer.isPresent()).isEmpty()) {
            return Optional.empty();
        }
        Records.refuseOversized(record);
        return Optional.of(deliveryOf(
                record, unwrapped, type, KafkaNull.INSTANCE, route.orElseThrow(Routes::unexpectedTombstone)));
    }

    private Delivery deliveryOf(
            ConsumerRecord<byte[], byte[]> record,
            ConsumerRecord<byte[], byte[]> unwrapped,
            Optional<String> type,
            Object payload,
            Route route) {
        var name = type.orElseGet(route.type()::getSimpleName);
        return new Delivery(record, unwrapped, envelopeOf(record, unwrapped, name, payload), payload, route.once());
    }

    /// Builds the envelope. The topic serves as the source, because another topic may have the same ids.
    private Envelope envelopeOf(
            ConsumerRecord<byte[], byte[]> record,
            ConsumerRecord<byte[], byte[]> unwrapped,
            String type,
            Object payload) {
        var isCloudEvent = CloudEventRecord.isCloudEvent(record);
        var id = namedIdOf(unwrapped, payload).or(() -> PositionIds.of(record).filter(_ -> goesByPosition(record)));
        if (id.isEmpty() && !isCloudEvent) {
            throw new UndecodableMessageException("the record has no id in the "
                    + mapping.idField()
                            .map("field "::concat)
                            .or(() -> mapping.idHeader().map("header "::concat))
                            .orElse("headers that an interceptor has returned"));
        }
        var attributes = new RecordHeaders();
        (isCloudEvent ? unwrapped.headers() : unwrapped.headers().headers(CloudEventRecord.TRACEPARENT))
                .forEach(attributes::add);
        attributes.add(CloudEventRecord.TYPE, type.getBytes(UTF_8));
        id.ifPresent(own -> attributes
                .add(CloudEventRecord.ID, own.getBytes(UTF_8))
                .add(CloudEventRecord.SOURCE, record.topic().getBytes(UTF_8)));
        return Records.envelopeOf(unwrapped, attributes);
    }

    private Optional<String> namedIdOf(ConsumerRecord<byte[], byte[]> record, Object payload) {
        var fromHeader = mapping.idHeader().flatMap(header -> Records.headerBytes(record, header));
        return fromHeader
                .map(RecordIds::of)
                .or(() -> mapping.idField()
                        .filter(_ -> record.value() != null)
                        .flatMap(path -> RecordIds.ofField(
                                deserializer.isPresent() ? payload : Records.parse(record.value(), "the value"),
                                path)));
    }
}
