package io.highwater.listeners.internal.redrive;

import io.highwater.kafka.deadletter.RedriveResult;
import io.highwater.listeners.internal.endpoint.RecordFormat;
import io.highwater.listeners.internal.queue.RecordKey;
import io.highwater.listeners.internal.retry.Causes;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.outbox.LogText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.core.log.LogAccessor;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.GenericMessageListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.listener.adapter.AsyncRepliesAware;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.kafka.support.serializer.SerializationUtils;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/// Calls an untyped listener once with a redriven record, while its container is paused. The record cannot come through
/// the container's poll, which would commit its offset, and seek back to it after a failure.
record UntypedTarget(AbstractMessageListenerContainer<Object, Object> container) implements RedriveTarget {

    private static final LogAccessor LOG = new LogAccessor(UntypedTarget.class);
    private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE_CHECK = Duration.ofMillis(20);

    @Override
    public Optional<Admission> admit(Collection<ConsumerRecord<byte[], byte[]>> records) throws InterruptedException {
        if (container.isPauseRequested()) {
            return Optional.empty();
        }
        var isPaused = false;
        container.pause();
        try {
            var endNs = System.nanoTime() + PAUSE_TIMEOUT.toNanos();
            while (!hasPaused() && System.nanoTime() - endNs < 0) {
                Thread.sleep(PAUSE_CHECK);
            }
            isPaused = hasPaused();
        } finally {
            if (!isPaused) {
                container.resume();
            }
        }
        return isPaused ? Optional.of(new Pause()) : Optional.empty();
    }

    /// A consumer without partitions never reports a pause.
    private boolean hasPaused() {
        List<? extends MessageListenerContainer> consumers =
                container instanceof ConcurrentMessageListenerContainer<?, ?> parent
                        ? parent.getContainers()
                        : List.of(container);
        return consumers.stream()
                .allMatch(each -> each.isContainerPaused()
                        || LocalListeners.partitionsOf(each).isEmpty());
    }

    private final class Pause implements Admission {
        @Override
        public CompletableFuture<RedriveResult.Outcome> deliver(ConsumerRecord<byte[], byte[]> record) {
            var listener = container.getContainerProperties().getMessageListener();
            if (listener instanceof AsyncRepliesAware adapter && adapter.isAsyncReplies()) {
                return CompletableFuture.failedFuture(new RedriveRefusedException(
                        "an untyped listener with an asynchronous result takes no redrive"));
            }
            if (!LocalListeners.partitionsOf(container).contains(RecordKey.partitionOf(record))) {
                return CompletableFuture.failedFuture(new CancellationException());
            }
            KafkaUtils.setConsumerGroupId(container.getGroupId());
            try {
                var deserialized = deserialize(record);
                return CompletableFuture.completedFuture(
                        transactions().execute(status -> call(Objects.requireNonNull(listener), deserialized)));
            } catch (RuntimeException | Error e) {
                LOG.warn(() -> "the redrive of %s failed with %s"
                        .formatted(RecordFailure.position(record), LogText.of(Causes.causeOf(e))));
                return CompletableFuture.completedFuture(RedriveResult.Outcome.FAILED);
            } finally {
                KafkaUtils.clearConsumerGroupId();
            }
        }

        @Override
        public void close() {
            container.resume();
        }
    }

    private TransactionOperations transactions() {
        var manager = container.getContainerProperties().getKafkaAwareTransactionManager();
        return manager == null ? TransactionOperations.withoutTransaction() : new TransactionTemplate(manager);
    }

    /// The listener and its interceptor get no consumer, as the container's belongs to another thread.
    @SuppressWarnings({"unchecked", "NullAway"})
    private RedriveResult.Outcome call(Object listener, ConsumerRecord<Object, Object> record) {
        if (listener instanceof BatchMessageListener<?, ?> batches) {
            return callWithBatch((BatchMessageListener<Object, Object>) batches, record);
        }
        RecordInterceptor<Object, Object> interceptor =
                Objects.requireNonNullElse(container.getRecordInterceptor(), (same, consumer) -> same);
        var kept = interceptor.intercept(record, null);
        if (kept == null) {
            return RedriveResult.Outcome.SKIPPED;
        }
        try {
            ((GenericMessageListener<Object>) listener).onMessage(kept, new NoCommit(), null);
            interceptor.success(kept, null);
            return RedriveResult.Outcome.HANDLED;
        } catch (RuntimeException e) {
            interceptor.failure(kept, e, null);
            throw e;
        } finally {
            interceptor.afterRecord(kept, null);
        }
    }

    @SuppressWarnings("NullAway")
    private RedriveResult.Outcome callWithBatch(
            BatchMessageListener<Object, Object> listener, ConsumerRecord<Object, Object> record) {
        BatchInterceptor<Object, Object> interceptor =
                Objects.requireNonNullElse(container.getBatchInterceptor(), (same, consumer) -> same);
        var partition = RecordKey.partitionOf(record);
        var kept = interceptor.intercept(new ConsumerRecords<>(Map.of(partition, List.of(record)), Map.of()), null);
        if (kept == null || kept.isEmpty()) {
            return RedriveResult.Outcome.SKIPPED;
        }
        try {
            if (listener.wantsPollResult()) {
                listener.onMessage(kept, new NoCommit(), null);
            } else {
                listener.onMessage(new ArrayList<>(kept.records(partition)), new NoCommit(), null);
            }
            interceptor.success(kept, null);
            return RedriveResult.Outcome.HANDLED;
        } catch (RuntimeException e) {
            interceptor.failure(kept, e, null);
            throw e;
        }
    }

    /// A redriven record has no offset to commit. The inherited `nack` throws, which fails the redrive.
    private static final class NoCommit implements Acknowledgment {
        @Override
        public void acknowledge() {}

        @Override
        public void acknowledge(int index) {}
    }

    private ConsumerRecord<Object, Object> deserialize(ConsumerRecord<byte[], byte[]> record) {
        // A container has no getter for its consumer factory, which may be any of the application's.
        var consumers = (ConsumerFactory<?, ?>)
                Objects.requireNonNull(new DirectFieldAccessor(container).getPropertyValue("consumerFactory"));
        var settings = new HashMap<>(consumers.getConfigurationProperties());
        container
                .getContainerProperties()
                .getKafkaConsumerProperties()
                .forEach((name, value) -> settings.put(name.toString(), value));
        var key = deserialize(record, true, consumers.getKeyDeserializer(), settings);
        var value = deserialize(record, false, consumers.getValueDeserializer(), settings);
        for (var name :
                List.of(KafkaUtils.KEY_DESERIALIZER_EXCEPTION_HEADER, KafkaUtils.VALUE_DESERIALIZER_EXCEPTION_HEADER)) {
            var failure = SerializationUtils.getExceptionFromHeader(record, name, LOG);
            if (failure != null) {
                throw failure;
            }
        }
        return RecordFormat.copy(record, key, value, record.headers());
    }

    private static @Nullable Object deserialize(
            ConsumerRecord<byte[], byte[]> record,
            boolean isKey,
            @Nullable Deserializer<?> given,
            Map<String, Object> settings) {
        var bytes = isKey ? record.key() : record.value();
        if (bytes == null) {
            return null;
        }
        if (given != null) {
            return given.deserialize(record.topic(), record.headers(), bytes);
        }
        var setting = settings.get(
                isKey ? ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG : ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG);
        var type = setting instanceof Class<?> named
                ? named
                : ClassUtils.resolveClassName(String.valueOf(setting).strip(), null);
        try (var deserializer = (Deserializer<?>) BeanUtils.instantiateClass(type)) {
            deserializer.configure(settings, isKey);
            return deserializer.deserialize(record.topic(), record.headers(), bytes);
        }
    }
}
