package io.highwater.listeners.internal.retry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.kafka.deadletter.DeadLetter;
import io.highwater.kafka.deadletter.DeadLetterHeaders;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.listeners.internal.client.LimitedBytesDeserializer;
import io.highwater.outbox.UndecodableMessageException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;

/// Publishes failed records to `<topic>-dlt` with their original bytes and headers, and adds the [DeadLetterHeaders].
/// If the result is too large for the topic, it publishes a reference, which has only the headers.
final class DeadLetterRecoverer extends DeadLetterPublishingRecoverer {

    /// Longer headers of the original are omitted from a reference, because they may be why it is too large.
    private static final int MAX_REFERENCE_HEADER_BYTES = 1_000;

    /// A message can quote a whole record, or a server's whole response.
    private static final int MAX_MESSAGE_CHARS = 4_000;

    private static final int MAX_CAUSES = 10;

    private final String application;
    private final java.util.function.Consumer<String> prepareTopic;

    /// Carries the group, the listener and the attempts through the superclass to the headers.
    @SuppressWarnings("serial")
    static final class ListenerFailure extends ListenerExecutionFailedException {
        private final String listener;
        private final int attempts;

        ListenerFailure(String group, String listener, int attempts, @Nullable Throwable thrown) {
            super("The listener has failed", group, Causes.causeOf(thrown));
            this.listener = listener;
            this.attempts = attempts;
        }
    }

    /// @param prepareTopic called with the topic of each dead letter, before it is sent
    DeadLetterRecoverer(
            KafkaOperations<?, ?> template, String application, java.util.function.Consumer<String> prepareTopic) {
        super(
                template,
                (record, cause) -> new TopicPartition(record.topic() + DeadLetterTopics.SUFFIX, record.partition()));
        this.application = application;
        this.prepareTopic = prepareTopic;
        // Spring's own would repeat the outermost message, and omit the causes.
        setExceptionHeadersCreator((headers, exception, isKey, names) -> {});
        setHeadersFunction((record, failure) -> headersOf((ListenerFailure) failure));
        // Spring would verify the partition through the consumer, where each request waits behind a fetch.
        setVerifyPartition(false);
    }

    private Headers headersOf(ListenerFailure failure) {
        var causes = Causes.causes(failure.getCause()).limit(MAX_CAUSES).toList();

        var texts = new LinkedHashMap<String, String>();
        texts.put(DeadLetterHeaders.APPLICATION, application);
        texts.put(DeadLetterHeaders.LISTENER, failure.listener);
        texts.put(KafkaHeaders.DLT_EXCEPTION_FQCN, ListenerExecutionFailedException.class.getName());
        texts.put(
                KafkaHeaders.DLT_EXCEPTION_CAUSE_FQCN,
                causes.getFirst().getClass().getName());
        texts.put(KafkaHeaders.DLT_EXCEPTION_MESSAGE, messagesOf(causes));
        texts.put(DeadLetterHeaders.ROOT_CAUSE, rootCauseOf(failure));
        var headers = new RecordHeaders();
        texts.forEach((name, text) -> headers.add(name, text.getBytes(UTF_8)));
        return headers.add(
                        DeadLetterHeaders.ATTEMPTS,
                        ByteBuffer.allocate(Integer.BYTES)
                                .putInt(failure.attempts)
                                .array())
                .add(DeadLetterHeaders.FAILED_AT, DeadLetterHeaders.bytesOf(System.currentTimeMillis()));
    }

    /// Of a payload, the library's message is the telling one, because it begins with the field's path.
    private static String rootCauseOf(ListenerFailure failure) {
        var root = NestedExceptionUtils.getMostSpecificCause(failure);
        var telling =
                root instanceof JacksonException && failure.getCause() instanceof UndecodableMessageException payload
                        ? payload
                        : root;
        return root.getClass().getName() + (telling.getMessage() == null ? "" : ": " + messageOf(telling));
    }

    /// Joins the messages, except those that an outer exception has quoted already.
    private static String messagesOf(List<Throwable> causes) {
        var joined = new StringJoiner("; ");
        for (var cause : causes) {
            var gist = cause instanceof JacksonException json ? json.getOriginalMessage() : messageOf(cause);
            if (!joined.toString().contains(String.valueOf(gist))) {
                joined.add(messageOf(cause));
            }
        }
        return joined.toString();
    }

    private static String messageOf(Throwable thrown) {
        return StringUtils.truncate(
                Objects.requireNonNullElse(
                        thrown.getMessage(), thrown.getClass().getName()),
                MAX_MESSAGE_CHARS);
    }

    /// Blocks until the broker has acknowledged the dead letter.
    @Override
    protected void publish(
            ProducerRecord<Object, Object> wanted,
            KafkaOperations<Object, Object> template,
            ConsumerRecord<?, ?> record) {
        prepareTopic.accept(wanted.topic());
        if (record.key() == null && record.value() == null && !DeadLetter.isReference(record)) {
            wanted.headers().remove(DeadLetterHeaders.EMPTY).add(DeadLetterHeaders.EMPTY, new byte[0]);
        }
        var dead = record.partition() >= template.partitionsFor(wanted.topic()).size()
                ? new ProducerRecord<>(
                        wanted.topic(), null, wanted.timestamp(), wanted.key(), wanted.value(), wanted.headers())
                : wanted;
        try {
            template.send(LimitedBytesDeserializer.isTooLarge(record) ? referenceTo(dead) : dead)
                    .join();
        } catch (RuntimeException e) {
            if (Causes.causes(e).noneMatch(RecordTooLargeException.class::isInstance)) {
                throw e;
            }
            template.send(referenceTo(dead)).join();
        }
    }

    private static ProducerRecord<Object, Object> referenceTo(ProducerRecord<Object, Object> dead) {
        var headers = new RecordHeaders();
        for (var header : dead.headers()) {
            if (header.value() == null || header.value().length <= MAX_REFERENCE_HEADER_BYTES) {
                headers.add(header);
            } else if (DeadLetterHeaders.ADDED.contains(header.key())) {
                headers.add(header.key(), Arrays.copyOf(header.value(), MAX_REFERENCE_HEADER_BYTES));
            }
        }
        return new ProducerRecord<>(dead.topic(), dead.partition(), (Object) null, null, headers);
    }
}
