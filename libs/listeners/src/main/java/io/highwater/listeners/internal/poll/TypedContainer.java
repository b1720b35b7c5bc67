package io.highwater.listeners.internal.poll;

import io.highwater.listeners.internal.client.TypedConsumerFactory;
import io.highwater.outbox.schema.SetupException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.event.ListenerContainerIdleEvent;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.ContainerProperties.AssignmentCommitOption;
import org.springframework.kafka.listener.MessageListenerContainer;

/// The container of a typed listener. It polls, and leaves records, failures and commits to its [QueueingConsumer]s.
/// So the container acknowledges nothing, and the application's interceptors run on the workers.
public final class TypedContainer extends ConcurrentMessageListenerContainer<byte[], byte[]> {
    private static final Logger LOG = LoggerFactory.getLogger(TypedContainer.class);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);

    private @Nullable TypedListener listener;
    private @Nullable Object messageListener;
    private final List<Rival> rivals = new CopyOnWriteArrayList<>();

    /// Another listener of the same group, which must not read a topic while this one does.
    ///
    /// @param reads whether the other listener reads a partition if it runs
    /// @param conflict the reason to refuse a start while the other runs; null if that depends on the
    /// topics that exist
    public record Rival(
            MessageListenerContainer container,
            Predicate<TopicPartition> reads,
            @Nullable String conflict) {}

    /// @param consumers creates the consumer factory, given a supplier of this container
    public static TypedContainer create(
            Function<Supplier<TypedContainer>, ConsumerFactory<byte[], byte[]>> consumers,
            ContainerProperties properties) {
        var made = new AtomicReference<@Nullable TypedContainer>();
        var container = new TypedContainer(consumers.apply(() -> Objects.requireNonNull(made.get())), properties);
        made.set(container);
        return container;
    }

    private TypedContainer(ConsumerFactory<byte[], byte[]> consumers, ContainerProperties properties) {
        super(consumers, properties);
    }

    public TypedListener listener() {
        return Objects.requireNonNull(listener);
    }

    /// Sets the listener, and the defaults that the application's customizers may change.
    public void setListener(TypedListener listener, Duration idleEventInterval) {
        this.listener = listener;
        var properties = getContainerProperties();
        messageListener = properties.getMessageListener();
        properties.setPollTimeout(POLL_TIMEOUT.toMillis());
        properties.setIdleEventInterval(idleEventInterval.toMillis());
        properties.setListenerTaskExecutor(new SimpleAsyncTaskExecutor(getGroupId() + "-"));
    }

    public void addRival(Rival rival) {
        rivals.add(rival);
    }

    /// Returns the partitions that another running listener of the group reads too. Their records are held back.
    List<TopicPartition> contestedOf(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .filter(partition -> rivals.stream()
                        .anyMatch(rival ->
                                rival.container().isRunning() && rival.reads().test(partition)))
                .toList();
    }

    /// Describes why this container holds records back, if another running listener of the group reads them too.
    public Optional<String> contest() {
        if (rivals.isEmpty() || !isRunning()) {
            return Optional.empty();
        }
        return conflict()
                .or(() -> contestedOf(getAssignedPartitions()).stream()
                        .findFirst()
                        .map("Two listeners of the group read %s: give each its own group."::formatted));
    }

    private Optional<String> conflict() {
        return rivals.stream()
                .filter(rival -> rival.container().isRunning())
                .flatMap(rival -> Stream.ofNullable(rival.conflict()))
                .findFirst();
    }

    /// Returns false, because the registry would start the container before its topics exist.
    @Override
    public boolean isAutoStartup() {
        return false;
    }

    /// Whether the container is started as soon as its topics exist.
    public boolean startsWithTopics() {
        return super.isAutoStartup();
    }

    /// Returns null, because a child container would acknowledge a poll that the interceptor skips.
    @Override
    public @Nullable BatchInterceptor<byte[], byte[]> getBatchInterceptor() {
        return null;
    }

    public @Nullable BatchInterceptor<byte[], byte[]> batchInterceptorOfWorkers() {
        return super.getBatchInterceptor();
    }

    /// Returns the handler of the consumer's own exceptions. Those of records never reach the container.
    @Override
    public CommonErrorHandler getCommonErrorHandler() {
        return new CommonErrorHandler() {
            @Override
            public void handleOtherException(
                    Exception thrown, Consumer<?, ?> consumer, MessageListenerContainer container, boolean isBatch) {
                LOG.error("a consumer of the group {} has failed", getGroupId(), thrown);
                if (thrown instanceof TypedConsumerFactory.MembershipEndedException) {
                    container.stopAbnormally(() -> {}); // Health then reports it, and it is restarted.
                }
            }
        };
    }

    /// Returns a publisher that omits idle events while workers have records, as they mean the end of a backlog.
    @Override
    public @Nullable ApplicationEventPublisher getApplicationEventPublisher() {
        var application = super.getApplicationEventPublisher();
        return application == null
                ? null
                : event -> {
                    if (!(event instanceof ListenerContainerIdleEvent idle
                            && idle.getConsumer() instanceof QueueingConsumer consumer
                            && consumer.hasWork())) {
                        application.publishEvent(event);
                    }
                };
    }

    /// @throws SetupException if the application has set something that expects a record to be handled in its poll
    @SuppressWarnings("removal") // The container still uses getTransactionManager().
    public void checkCustomization() {
        var properties = getContainerProperties();
        if (super.getCommonErrorHandler() != null) {
            throw new SetupException(("The typed listener %s has its own retries and dead letters: remove the"
                            + " CommonErrorHandler from its container, and use highwater.listener.* or an errorHandler.")
                    .formatted(getListenerId()));
        }
        if (AopUtils.isAopProxy(properties.getMessageListener())
                || !Objects.equals(messageListener, properties.getMessageListener())) {
            throw new SetupException(("The typed listener %s runs on workers, which its container's advice chain or"
                            + " message listener does not reach: use a RecordInterceptor.")
                    .formatted(getListenerId()));
        }
        if (properties.getKafkaAwareTransactionManager() != null || properties.getTransactionManager() != null) {
            throw new SetupException(("The typed listener %s has a database transaction for each message: remove the"
                            + " transaction manager from its container, and send with Outbox.append.")
                    .formatted(getListenerId()));
        }
    }

    @Override
    protected void doStart() {
        checkCustomization();
        conflict().ifPresent(reason -> {
            throw new SetupException(reason);
        });
        var properties = getContainerProperties();
        var overrides = new Properties();
        overrides.putAll(properties.getKafkaConsumerProperties());
        overrides.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        properties.setKafkaConsumerProperties(overrides);
        properties.setAckMode(AckMode.MANUAL);
        properties.setAsyncAcks(false);
        properties.setAssignmentCommitOption(AssignmentCommitOption.NEVER);
        properties.setFixTxOffsets(false);
        // Each message is observed, not each poll.
        properties.setObservationEnabled(false);
        properties.setMicrometerEnabled(false);
        super.doStart();
    }
}
