package io.highwater.outbox.consume;

import io.highwater.outbox.BatchWriter;
import io.highwater.outbox.CurrentMessage;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.EnvelopeReader;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.PayloadReader;
import io.highwater.outbox.outage.Failure;
import io.highwater.outbox.outage.OutageLog;
import io.micrometer.observation.ObservationRegistry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.support.micrometer.KafkaListenerObservation;
import org.springframework.kafka.support.micrometer.KafkaListenerObservation.DefaultKafkaListenerObservationConvention;
import org.springframework.kafka.support.micrometer.KafkaRecordReceiverContext;
import org.springframework.transaction.support.TransactionOperations;

/// Handles what a consumer has polled in one transaction: inbox, handlers, and what they append to the outbox. The
/// more is waiting, the less each message costs.
///
/// When that fails, each record gets a transaction of its own. Those that succeed are done, also behind one that does
/// not; only records of the same key wait for it. The first failure goes to the container's error handler, which
/// delivers the rest again.
///
/// Thread-safety: any thread; the records of a partition are handled by one at a time.
final class BatchHandler {
    static final PreparesBatches UNPREPARED = _ -> {};

    private final String group;
    private final Routes routes;
    private final Surroundings surroundings;
    private final PreparesBatches preparation;

    /// Handled, but not to be committed yet, because a record before them is not.
    private final Set<Position> done = ConcurrentHashMap.newKeySet();

    /// @param group the consumer group, under whose name the inbox remembers what was handled
    BatchHandler(String group, Routes routes, Surroundings surroundings, PreparesBatches preparation) {
        this.group = group;
        this.routes = routes;
        this.surroundings = surroundings;
        this.preparation = preparation;
    }

    /// What all listeners of a service share.
    record Surroundings(
            PayloadReader payloads,
            Inbox inbox,
            TransactionOperations transactions,
            OutageLog outages,
            ObservationRegistry observations,
            LogKeys logKeys) {}

    /// Calls the method or the lambda for a message.
    @FunctionalInterface
    interface Call {
        void handle(ConsumerRecord<byte[], byte[]> record, Object message, Envelope envelope);
    }

    /// @throws BatchListenerFailedException names the first record that could not be handled
    void handle(List<ConsumerRecord<byte[], byte[]>> records, Call call) {
        var open = records.stream()
                .filter(record -> !done.contains(Position.of(record)))
                .toList();
        try {
            if (open.size() < records.size()) {
                handleOneByOne(open, call); // what failed before comes again
            } else {
                handleTogetherIfPossible(open, call);
            }
            forget(records);
        } catch (BatchListenerFailedException e) {
            forget(records.subList(0, records.indexOf(e.getRecord())));
            throw e;
        }
    }

    /// The position passes them now.
    private void forget(List<ConsumerRecord<byte[], byte[]>> records) {
        records.forEach(record -> done.remove(Position.of(record)));
    }

    private void handleTogetherIfPossible(List<ConsumerRecord<byte[], byte[]>> records, Call call) {
        try {
            handleTogether(records, call);
        } catch (RuntimeException e) {
            // One by one, an outage would be met by each of them.
            if (records.size() == 1 || isOutage(e)) {
                throw failed(records.getFirst(), e);
            }
            handleOneByOne(records, call);
        }
    }

    private void handleOneByOne(List<ConsumerRecord<byte[], byte[]>> records, Call call) {
        var waiting = new HashSet<Key>();
        BatchListenerFailedException first = null;
        for (var record : records) {
            var key = Key.of(record);
            if (waiting.contains(key)) {
                continue;
            }
            try {
                handleTogether(List.of(record), call);
                done.add(Position.of(record));
            } catch (RuntimeException e) {
                first = first == null ? failed(record, e) : first;
                waiting.add(key);
                if (isOutage(e)) {
                    break;
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /// Whether the database or the broker is down.
    static boolean isOutage(RuntimeException thrown) {
        return Failure.of(thrown) == Failure.INFRASTRUCTURE && !DeliveryFailures.isContention(thrown);
    }

    private static BatchListenerFailedException failed(ConsumerRecord<?, ?> record, RuntimeException cause) {
        return Failure.of(cause) == Failure.DEFECT
                ? new DefectException(record, cause)
                : new InfrastructureException(record, cause);
    }

    /// The error handler chooses its back-off anew only when the class of the exception changes. So each kind of
    /// failure has its own.
    @SuppressWarnings("serial")
    private static final class DefectException extends BatchListenerFailedException {
        DefectException(ConsumerRecord<?, ?> record, RuntimeException cause) {
            super(String.valueOf(cause.getMessage()), cause, record);
        }
    }

    /// See [DefectException].
    @SuppressWarnings("serial")
    private static final class InfrastructureException extends BatchListenerFailedException {
        InfrastructureException(ConsumerRecord<?, ?> record, RuntimeException cause) {
            super(String.valueOf(cause.getMessage()), cause, record);
        }
    }

    private void handleTogether(List<ConsumerRecord<byte[], byte[]>> records, Call call) {
        var messages =
                records.stream().flatMap(record -> decode(record).stream()).toList();
        if (messages.isEmpty()) {
            return;
        }
        surroundings.transactions().executeWithoutResult(_ -> {
            var open = withoutRepetitions(messages);
            if (open.size() > 1) {
                preparation.prepare(open.stream().map(Message::payload).toList());
            }
            BatchWriter.together(() -> open.forEach(message -> handle(message, call)));
        });
        surroundings.outages().up();
    }

    /// Notes the messages in the inbox, and leaves out those that it had.
    private List<Message> withoutRepetitions(List<Message> messages) {
        var ids = messages.stream().filter(Message::once).map(Message::id).toList();
        var unknown = surroundings.inbox().accept(group, ids);
        var open = new ArrayList<Message>();
        for (var message : messages) {
            if (!message.once() || unknown.remove(message.id())) {
                open.add(message);
            }
        }
        return open;
    }

    private Optional<Message> decode(ConsumerRecord<byte[], byte[]> record) {
        var envelope = EnvelopeReader.read(record);
        return routes.find(envelope.topic(), envelope.type())
                .map(route -> new Message(
                        record, envelope, surroundings.payloads().read(envelope, route.type()), route.once()));
    }

    /// In the trace that the record's headers name.
    private void handle(Message message, Call call) {
        Runnable handling = () -> CurrentMessage.during(
                message.envelope(), () -> call.handle(message.record(), message.payload(), message.envelope()));
        KafkaListenerObservation.LISTENER_OBSERVATION
                .observation(
                        null,
                        DefaultKafkaListenerObservationConvention.INSTANCE,
                        () -> new KafkaRecordReceiverContext(message.record(), group, group, group, () -> null),
                        surroundings.observations())
                .observe(() -> surroundings.logKeys().during(message.envelope(), message.payload(), handling));
    }

    private record Message(ConsumerRecord<byte[], byte[]> record, Envelope envelope, Object payload, boolean once) {
        String id() {
            return envelope.id();
        }
    }

    private record Position(TopicPartition partition, long offset) {
        static Position of(ConsumerRecord<?, ?> record) {
            return new Position(new TopicPartition(record.topic(), record.partition()), record.offset());
        }
    }

    /// What stays in order.
    private record Key(TopicPartition partition, @Nullable ByteBuffer key) {
        static Key of(ConsumerRecord<byte[], byte[]> record) {
            return new Key(
                    new TopicPartition(record.topic(), record.partition()),
                    record.key() == null ? null : ByteBuffer.wrap(record.key()));
        }
    }
}
