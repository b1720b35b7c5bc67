package io.highwater.outbox.consume;

import io.highwater.outbox.consume.internal.client.KafkaClients;
import io.highwater.outbox.consume.internal.position.ResetPolicy;
import io.highwater.outbox.consume.internal.position.StallMonitor;
import io.highwater.outbox.consume.internal.retry.KeyHandler;
import io.highwater.outbox.consume.internal.topic.TopicProvisioner;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.MessageListenerContainer;

/// Wraps a consumer factory, and adds a retry queue and position monitoring to its consumers.
///
/// @param keyHandler supplies a handler if keys are handled concurrently; called at each start
record DecoratingConsumerFactory(
        ConsumerFactory<byte[], byte[]> delegate,
        ConsumerDecorators decorators,
        Supplier<MessageListenerContainer> container,
        Supplier<Optional<KeyHandler>> keyHandler)
        implements ConsumerFactory<byte[], byte[]> {
    @Override
    public Consumer<byte[], byte[]> createConsumer(
            @Nullable String groupId,
            @Nullable String clientIdPrefix,
            @Nullable String clientIdSuffix,
            @Nullable Properties properties) {
        var keys = keyHandler.get();
        var overrides = new Properties();
        if (properties != null) {
            overrides.putAll(properties);
        }
        var group = Objects.requireNonNullElse(groupId, setting(ConsumerConfig.GROUP_ID_CONFIG, overrides));
        var policy = ResetPolicy.parse(setting(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, overrides))
                .filter(any -> !group.isEmpty());
        if (policy.isPresent()) {
            overrides.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        }
        var consumer = delegate.createConsumer(groupId, clientIdPrefix, clientIdSuffix, overrides);
        var watched = policy.map(it -> decorators.positions().addTo(consumer, group, it))
                .orElse(consumer);
        if (!group.isEmpty()) {
            watched = decorators
                    .stalls()
                    .addTo(
                            watched,
                            group,
                            container.get(),
                            accessOf(overrides),
                            Duration.ofMillis(
                                    Long.parseLong(setting(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, overrides))));
        }
        var maxPollRecords = Integer.parseInt(setting(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, overrides));
        return keys.isPresent()
                ? decorators.retries().addTo(watched, group, maxPollRecords, keys.get())
                : decorators.retries().addTo(watched, group, maxPollRecords);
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
        return delegate.isAutoCommit();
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
