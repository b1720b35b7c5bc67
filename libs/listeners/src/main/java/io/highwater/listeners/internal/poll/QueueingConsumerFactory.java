package io.highwater.listeners.internal.poll;

import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.listeners.internal.commit.OffsetCommitter;
import io.highwater.listeners.internal.position.PositionTracker;
import io.highwater.listeners.internal.position.ResetPolicy;
import io.highwater.listeners.internal.position.StallMonitor;
import io.highwater.listeners.internal.position.TopicIds;
import io.highwater.listeners.internal.queue.KeyQueue;
import io.highwater.listeners.internal.queue.Workers;
import io.highwater.listeners.internal.readmodel.ReadModelManager;
import io.highwater.listeners.internal.retry.FailureReporter;
import io.highwater.listeners.internal.topic.TopicProvisioner;
import io.highwater.listeners.internal.transaction.HandlerTimeout;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.core.ConsumerFactory;

/// Creates the consumers of one [TypedContainer]: a [QueueingConsumer] around those that watch the positions.
public record QueueingConsumerFactory(
        ConsumerFactory<byte[], byte[]> delegate, Context context, Supplier<TypedContainer> container)
        implements ConsumerFactory<byte[], byte[]> {

    /// What the consumers of an application share.
    ///
    /// @param reporters creates the reporter of a consumer's failures, given its group and its listener
    /// @param bufferBytes the memory limit of each consumer's queue
    public record Context(
            PositionTracker positions,
            StallMonitor stalls,
            ActiveConsumers active,
            HandlerTimeout timeout,
            BiFunction<String, String, FailureReporter> reporters,
            long bufferBytes,
            ReadModelManager readModels) {}

    @Override
    public Consumer<byte[], byte[]> createConsumer(
            @Nullable String groupId,
            @Nullable String clientIdPrefix,
            @Nullable String clientIdSuffix,
            @Nullable Properties properties) {
        var overrides = new Properties();
        if (properties != null) {
            overrides.putAll(properties);
        }
        var group = Objects.requireNonNullElse(groupId, setting(ConsumerConfig.GROUP_ID_CONFIG, overrides));
        if (container.get().listener().readModel().isPresent()) { // It needs every record that is left.
            overrides.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        }
        var policy = ResetPolicy.parse(setting(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, overrides))
                .filter(_ -> !group.isEmpty());
        if (policy.isPresent()) {
            overrides.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        }
        var client = delegate.createConsumer(groupId, clientIdPrefix, clientIdSuffix, overrides);
        var access = accessOf(overrides);
        var topicIds = new TopicIds(access.adminSettings());
        if (group.isEmpty()) {
            return withQueue(client, group, Map::of, topicIds, overrides);
        }
        var consumer = context.positions().addTo(client, group, policy, topicIds);
        var fetchMaxWait =
                Duration.ofMillis(Long.parseLong(setting(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, overrides)));
        var monitored = context.stalls().addTo(consumer, group, container.get(), access, fetchMaxWait);
        return withQueue(monitored, group, monitored::takeResets, topicIds, overrides);
    }

    private QueueingConsumer withQueue(
            Consumer<byte[], byte[]> consumer,
            String group,
            Supplier<Map<TopicPartition, Long>> resets,
            TopicIds topicIds,
            Properties overrides) {
        var listener = container.get().listener();
        var name = listener.handler().group();
        var maxPollRecords = Integer.parseInt(setting(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, overrides));
        var limits = new KeyQueue.Limits(
                listener.concurrentKeys(), listener.takesBatches(consumer) ? maxPollRecords : 1, context.bufferBytes());
        var failures = context.reporters().apply(name, listener.name());
        var workers = new Workers(
                new KeyQueue(
                        limits,
                        listener.handler().policy(),
                        listener.handler().context().tenants()::tenantOf),
                failures,
                context.timeout(),
                container.get()::isRunning,
                name);
        var committer = new OffsetCommitter(
                consumer,
                group,
                (partition, position) -> workers.read(queue -> queue.finishedOffset(partition, position)),
                resets);
        var status = new ConsumerStatus(name, consumer, workers, failures);
        context.active().add(status);
        return new QueueingConsumer(
                consumer,
                container.get(),
                workers,
                committer,
                status,
                context.positions().passedOffsets(name, topicIds),
                maxPollRecords);
    }

    private StallMonitor.Access accessOf(Properties overrides) {
        var settings = new HashMap<>(getConfigurationProperties());
        overrides.forEach((name, value) -> settings.put(name.toString(), value));
        return new StallMonitor.Access(
                TopicProvisioner.impatient(KafkaClients.adminOf(settings)),
                IsolationLevel.valueOf(setting(ConsumerConfig.ISOLATION_LEVEL_CONFIG, overrides)
                        .toUpperCase(Locale.ROOT)));
    }

    /// Returns a consumer setting's effective value, or an empty string if it is unset and has no default.
    private String setting(String name, Properties overrides) {
        return Stream.of(
                        overrides,
                        getConfigurationProperties(),
                        ConsumerConfig.configDef().defaultValues())
                .flatMap(settings -> Stream.ofNullable(settings.get(name)))
                .map(value -> value.toString().strip())
                .findFirst()
                .orElse("");
    }

    @Override
    public boolean isAutoCommit() {
        return false;
    }

    @Override
    public Map<String, Object> getConfigurationProperties() {
        return delegate.getConfigurationProperties();
    }

    @Override
    public @Nullable Deserializer<byte[]> getKeyDeserializer() {
        return delegate.getKeyDeserializer();
    }

    @Override
    public @Nullable Deserializer<byte[]> getValueDeserializer() {
        return delegate.getValueDeserializer();
    }
}
