package io.highwater.listeners.internal.retry;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer.HeaderNames.HeadersToAdd;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.support.KafkaHeaders;

/// Publishes failed records to `<topic>-dlt` with their original bytes and headers, and adds the cause in `kafka_dlt-*`
/// headers. If the result is too large for the topic, it publishes a reference, which has only the headers.
public final class DeadLetterRecoverer extends DeadLetterPublishingRecoverer {
    public static final String SUFFIX = "-dlt";

    /// The header that distinguishes a record without key and value from a reference.
    private static final String EMPTY = "highwater_empty";

    /// Longer headers are omitted from a reference, because they may be the reason why the record is too large.
    private static final int MAX_REFERENCE_HEADER_BYTES = 1_000;

    private final java.util.function.Consumer<String> createIfMissing;

    /// @param createIfMissing called with the topic of each dead letter, before it is sent
    public DeadLetterRecoverer(KafkaOperations<?, ?> template, java.util.function.Consumer<String> createIfMissing) {
        super(
                template,
                (record, cause) -> new TopicPartition(record.topic() + DeadLetterRecoverer.SUFFIX, record.partition()));
        this.createIfMissing = createIfMissing;
        excludeHeader(HeadersToAdd.EX_STACKTRACE);
        // Spring would verify the partition through the consumer, where each request waits behind a fetch.
        setVerifyPartition(false);
    }

    /// Publishes the dead letter, and blocks until the broker has acknowledged it.
    @Override
    public void accept(ConsumerRecord<?, ?> record, @Nullable Consumer<?, ?> consumer, Exception thrown) {
        // The superclass writes the cause of the given exception into the headers.
        var cause = Causes.causeOf(thrown);
        super.accept(record, consumer, new ListenerExecutionFailedException(String.valueOf(cause.getMessage()), cause));
    }

    @Override
    protected void publish(
            ProducerRecord<Object, Object> wanted,
            KafkaOperations<Object, Object> template,
            ConsumerRecord<?, ?> record) {
        createIfMissing.accept(wanted.topic());
        if (isEmpty(record) && !isReference(record)) {
            wanted.headers().remove(EMPTY).add(EMPTY, new byte[0]);
        }
        var dead = record.partition() >= template.partitionsFor(wanted.topic()).size()
                ? new ProducerRecord<>(
                        wanted.topic(), null, wanted.timestamp(), wanted.key(), wanted.value(), wanted.headers())
                : wanted;
        try {
            template.send(dead).join();
        } catch (RuntimeException e) {
            if (!isTooLarge(e)) {
                throw e;
            }
            template.send(referenceTo(dead)).join();
        }
    }

    /// Whether the record is a reference to an oversized dead letter, either redriven or in the dead letter topic.
    public static boolean isReference(ConsumerRecord<?, ?> record) {
        var headers = record.headers();
        return isEmpty(record)
                && headers.lastHeader(EMPTY) == null
                && (headers.lastHeader("highwater_redrives") != null
                        || headers.lastHeader(KafkaHeaders.DLT_ORIGINAL_TOPIC) != null);
    }

    private static boolean isEmpty(ConsumerRecord<?, ?> record) {
        return record.key() == null && record.value() == null;
    }

    private static boolean isTooLarge(Throwable thrown) {
        return thrown instanceof RecordTooLargeException
                || (thrown.getCause() != null && isTooLarge(thrown.getCause()));
    }

    private static ProducerRecord<Object, Object> referenceTo(ProducerRecord<Object, Object> dead) {
        var headers = new RecordHeaders();
        for (var header : dead.headers()) {
            if (header.value() == null || header.value().length <= MAX_REFERENCE_HEADER_BYTES) {
                headers.add(header);
            }
        }
        return new ProducerRecord<>(dead.topic(), dead.partition(), (Object) null, null, headers);
    }
}
