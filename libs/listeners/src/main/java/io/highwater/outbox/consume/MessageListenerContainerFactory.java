package io.highwater.outbox.consume;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.internal.batch.BatchHandler;
import io.highwater.outbox.consume.internal.batch.BatchListener;
import io.highwater.outbox.consume.internal.batch.ConsumerLagMetrics;
import io.highwater.outbox.consume.internal.batch.IdleOffsetCommitter;
import io.highwater.outbox.consume.internal.batch.Routes;
import io.highwater.outbox.consume.internal.position.PositionTracker;
import io.highwater.outbox.consume.internal.retry.RetryQueues;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.BatchConsumerAwareMessageListener;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.adapter.MessagingMessageListenerAdapter;
import org.springframework.kafka.support.SimpleKafkaHeaderMapper;
import org.springframework.kafka.support.converter.MessagingMessageConverter;
import org.springframework.messaging.Message;

/// Makes the containers of typed listeners. Each [Receiver], and each `@KafkaListener` whose methods take messages
/// (records with a name on the wire), is fed by batches through a [BatchHandler].
public final class MessageListenerContainerFactory extends ConcurrentKafkaListenerContainerFactory<byte[], byte[]> {
    /// The name of the bean.
    public static final String NAME = "highwaterListenerContainerFactory";

    /// What was handled for so long comes again after a crash, and the inbox knows it. Each commit is itself a record
    /// that the cluster has to write and to copy.
    private static final Duration COMMIT_PERIOD = Duration.ofSeconds(1);

    private static final PreparesBatches UNPREPARED = messages -> {};

    private final BatchHandler.Context context;
    private final MeterRegistry meters;
    private final RetryQueues retries;
    private final PositionTracker positions;
    private final int concurrency;
    private final List<ConcurrentMessageListenerContainer<byte[], byte[]>> waiting = new ArrayList<>();
    private final Map<MessageListenerContainer, Routes> typed = Collections.synchronizedMap(new LinkedHashMap<>());
    private @Nullable ApplicationContext application;
    private volatile IntConsumer batchObserver = recordCount -> {};

    /// @param concurrency consumers of each listener
    MessageListenerContainerFactory(
            BatchHandler.Context context,
            MeterRegistry meters,
            RetryQueues retries,
            PositionTracker positions,
            int concurrency) {

        this.context = context;
        this.meters = meters;
        this.retries = retries;
        this.positions = positions;
        this.concurrency = concurrency;
    }

    @Override
    public void setApplicationContext(ApplicationContext application) {
        super.setApplicationContext(application);
        this.application = application;
    }

    /// @param observer gets the size of each batch that has taken effect
    void observeBatches(IntConsumer observer) {
        batchObserver = observer;
    }

    /// Also those that the application starts itself.
    Map<MessageListenerContainer, Routes> typedContainers() {
        return new LinkedHashMap<>(typed);
    }

    /// Containers that are to be started as soon as their topics are there.
    List<ConcurrentMessageListenerContainer<byte[], byte[]>> waitingForTopics() {
        return List.copyOf(waiting);
    }

    @Override
    public ConcurrentMessageListenerContainer<byte[], byte[]> createListenerContainer(KafkaListenerEndpoint endpoint) {
        var routes = TypedRoutes.of(endpoint);
        if (routes.isEmpty()) {
            return super.createListenerContainer(endpoint);
        }
        @SuppressWarnings("unchecked") // Every consumer of this factory is one of bytes.
        var methods = (MethodKafkaListenerEndpoint<byte[], byte[]>) endpoint;
        var listener = listener(groupOf(endpoint), routes, preparationOf(methods.getBean()));
        methods.setMessageHandlerMethodFactory(new ListenerArgumentResolver(Objects.requireNonNull(application)
                .getBean(KafkaListenerAnnotationBeanPostProcessor.class)
                .getMessageHandlerMethodFactory()));
        methods.setBatchListener(true);
        methods.setBatchToRecordAdapter((converted, records, acknowledgment, consumer, method) -> {
            var byRecord = new IdentityHashMap<ConsumerRecord<?, ?>, Message<?>>();
            IntStream.range(0, records.size()).forEach(index -> byRecord.put(records.get(index), converted.get(index)));
            listener.onMessages(records, Objects.requireNonNull(consumer), (record, payload, envelope) -> {
                var message =
                        ListenerArgumentResolver.of(Objects.requireNonNull(byRecord.get(record)), record, payload);
                method.invoke(record, acknowledgment, consumer, message);
            });
        });
        var container = super.createListenerContainer(endpoint);
        mapNoHeaders(container);
        return prepare(container, listener, endpoint.getConcurrency());
    }

    @Override
    @SuppressWarnings("unchecked") // Every consumer of this factory is one of bytes.
    protected ConcurrentMessageListenerContainer<byte[], byte[]> createContainerInstance(
            KafkaListenerEndpoint endpoint) {
        var consumers = (ConsumerFactory<byte[], byte[]>) Objects.requireNonNull(getConsumerFactory());
        // A container takes its consumer factory now, and its listener later.
        var made = new AtomicReference<@Nullable MessageListenerContainer>();
        var container = new ConcurrentMessageListenerContainer<byte[], byte[]>(
                new AdvisedConsumerFactory(consumers, retries, positions, () -> typed.containsKey(made.get())),
                super.createContainerInstance(endpoint).getContainerProperties());
        made.set(container);
        return container;
    }

    /// Spring converts all records of a batch before the first is handled, so one odd header would fail them all.
    /// [ListenerArgumentResolver] maps them later.
    private static void mapNoHeaders(ConcurrentMessageListenerContainer<?, ?> container) {
        if (container.getContainerProperties().getMessageListener()
                instanceof MessagingMessageListenerAdapter<?, ?> adapter) {
            var converter = new MessagingMessageConverter();
            converter.setHeaderMapper(SimpleKafkaHeaderMapper.forInboundOnlyWithMatchers("!*"));
            adapter.setMessageConverter(converter);
        }
    }

    ConcurrentMessageListenerContainer<byte[], byte[]> createContainer(Receiver receiver) {
        return createContainer(
                receiver.group(),
                receiver.topics(),
                TypedRoutes.of(receiver),
                receiver::handle,
                preparationOf(receiver));
    }

    ConcurrentMessageListenerContainer<byte[], byte[]> createContainer(
            String group, Set<String> topics, Routes routes, BiConsumer<Object, Envelope> handler) {
        return createContainer(group, topics, routes, handler, UNPREPARED);
    }

    private ConcurrentMessageListenerContainer<byte[], byte[]> createContainer(
            String group,
            Set<String> topics,
            Routes routes,
            BiConsumer<Object, Envelope> handler,
            PreparesBatches preparation) {
        var listener = listener(group, routes, preparation);
        var container = createContainer(topics.toArray(String[]::new));
        container.setBeanName(group);
        container.getContainerProperties().setGroupId(group);
        container.setupMessageListener(new BatchConsumerAwareMessageListener<byte[], byte[]>() {
            @Override
            public void onMessage(List<ConsumerRecord<byte[], byte[]>> records, @Nullable Consumer<?, ?> consumer) {
                listener.onMessages(
                        records,
                        Objects.requireNonNull(consumer),
                        (record, message, envelope) -> handler.accept(message, envelope));
            }
        });
        return prepare(container, listener, null);
    }

    private BatchListener listener(String group, Routes routes, PreparesBatches preparation) {
        return new BatchListener(
                new BatchHandler(group, routes, context, preparation::prepare),
                context.transactions().timeout(),
                context.otherServers(),
                new ConsumerLagMetrics(),
                recordCount -> batchObserver.accept(recordCount));
    }

    private static PreparesBatches preparationOf(@Nullable Object listener) {
        return listener instanceof PreparesBatches prepares ? prepares : UNPREPARED;
    }

    private String groupOf(KafkaListenerEndpoint endpoint) {
        return endpoint.getGroupId() != null
                ? endpoint.getGroupId()
                : String.valueOf(Objects.requireNonNull(getConsumerFactory())
                        .getConfigurationProperties()
                        .get(ConsumerConfig.GROUP_ID_CONFIG));
    }

    private ConcurrentMessageListenerContainer<byte[], byte[]> prepare(
            ConcurrentMessageListenerContainer<byte[], byte[]> container,
            BatchListener listener,
            @Nullable Integer ownConcurrency) {
        var properties = container.getContainerProperties();
        properties.setAckMode(AckMode.TIME);
        properties.setAckTime(COMMIT_PERIOD.toMillis());
        properties.setObservationEnabled(false); // Each message is observed, not each batch.
        properties.setListenerTaskExecutor(new SimpleAsyncTaskExecutor(container.getGroupId() + "-"));
        container.setConcurrency(ownConcurrency == null ? concurrency : ownConcurrency);
        IdleOffsetCommitter.commitFor(container, COMMIT_PERIOD, listener);
        listener.lag().register(container, retries, meters);
        typed.put(container, listener.batches().routes());
        if (container.isAutoStartup()) {
            container.setAutoStartup(false);
            waiting.add(container);
        }
        return container;
    }
}
