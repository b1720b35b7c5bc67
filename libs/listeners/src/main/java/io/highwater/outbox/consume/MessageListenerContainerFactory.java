package io.highwater.outbox.consume;

import io.highwater.outbox.consume.annotation.RecordMapping;
import io.highwater.outbox.consume.internal.adapter.ListenerHooks;
import io.highwater.outbox.consume.internal.adapter.TypedListenerAdapter;
import io.highwater.outbox.consume.internal.batch.BatchHandler;
import io.highwater.outbox.consume.internal.batch.BatchListener;
import io.highwater.outbox.consume.internal.batch.ConsumerGroupMetrics;
import io.highwater.outbox.consume.internal.batch.ConsumerLagMetrics;
import io.highwater.outbox.consume.internal.batch.IdleOffsetCommitter;
import io.highwater.outbox.consume.internal.batch.Invoker;
import io.highwater.outbox.consume.internal.batch.KeyListener;
import io.highwater.outbox.consume.internal.batch.RecordDecoder;
import io.highwater.outbox.consume.internal.batch.TransactionalHandler;
import io.highwater.outbox.consume.internal.decode.CloudEventDecoder;
import io.highwater.outbox.consume.internal.decode.MappedRecordDecoders;
import io.highwater.outbox.consume.internal.decode.MappedRoutes;
import io.highwater.outbox.consume.internal.decode.Routes;
import io.highwater.outbox.consume.internal.endpoint.ContainerBeans;
import io.highwater.outbox.consume.internal.endpoint.EndpointCheck;
import io.highwater.outbox.consume.internal.endpoint.ListenerDeclaration;
import io.highwater.outbox.consume.internal.endpoint.ListenerMethod;
import io.highwater.outbox.consume.internal.retry.KeyHandler;
import io.highwater.outbox.consume.internal.transaction.HandlerTransaction;
import io.highwater.outbox.schema.SetupException;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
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
import org.springframework.util.ClassUtils;

/// Creates the containers of typed listeners: each [Receiver], and each `@KafkaListener` whose methods accept messages
/// (records with a message type name). A [BatchHandler] handles the records of their polls.
final class MessageListenerContainerFactory extends ConcurrentKafkaListenerContainerFactory<byte[], byte[]> {
    /// The name of the bean.
    public static final String NAME = "highwaterListenerContainerFactory";

    /// Offset commit interval. The inbox drops the records that are redelivered after a crash. Each commit is
    /// itself a record that the cluster must write and replicate.
    private static final Duration COMMIT_PERIOD = Duration.ofSeconds(1);

    private final BatchHandler.Context context;
    private final MeterRegistry meters;
    private final ConsumerGroupMetrics groupMetrics = new ConsumerGroupMetrics();
    private final ConsumerDecorators decorators;
    private final int concurrency;
    private final List<ConcurrentMessageListenerContainer<byte[], byte[]>> waiting = new ArrayList<>();
    private final Map<MessageListenerContainer, RecordDecoder> typed =
            Collections.synchronizedMap(new LinkedHashMap<>());
    private final Map<MessageListenerContainer, KeyListener> concurrent = new ConcurrentHashMap<>();
    private ToIntFunction<MessageListenerContainer> concurrentKeys = container -> 1;
    private @Nullable ConfigurableApplicationContext application;

    /// @param concurrency the number of consumers per listener
    MessageListenerContainerFactory(
            BatchHandler.Context context, MeterRegistry meters, ConsumerDecorators decorators, int concurrency) {
        this.context = context;
        this.meters = meters;
        this.decorators = decorators;
        this.concurrency = concurrency;
    }

    @Override
    public void setApplicationContext(ApplicationContext application) {
        super.setApplicationContext(application);
        this.application = (ConfigurableApplicationContext) application;
    }

    /// @param concurrentKeys returns the number of concurrent keys for each consumer of a typed container
    void setConcurrentKeys(ToIntFunction<MessageListenerContainer> concurrentKeys) {
        this.concurrentKeys = concurrentKeys;
    }

    /// Returns the container's key handler, or empty if the container handles one key at a time.
    ///
    /// @throws SetupException if the container's configuration rules out concurrent keys
    Optional<KeyHandler> keyHandlerOf(MessageListenerContainer container) {
        var listener = Optional.ofNullable(concurrent.get(container));
        listener.ifPresent(KeyListener::checkContainer);
        return listener.map(KeyHandler.class::cast);
    }

    /// Whether any typed listener is a `@KafkaListener`, and not a [Receiver].
    boolean hasTypedMethods() {
        return typedContainers().keySet().stream()
                .anyMatch(it -> it.getContainerProperties().getMessageListener() instanceof TypedListenerAdapter);
    }

    /// Returns all typed containers with their decoders, including those that the application starts itself.
    Map<MessageListenerContainer, RecordDecoder> typedContainers() {
        return new LinkedHashMap<>(typed);
    }

    /// Returns the containers to start as soon as their topics exist.
    List<ConcurrentMessageListenerContainer<byte[], byte[]>> waitingForTopics() {
        return List.copyOf(waiting);
    }

    @Override
    public ConcurrentMessageListenerContainer<byte[], byte[]> createListenerContainer(KafkaListenerEndpoint endpoint) {
        if (!(endpoint instanceof MethodKafkaListenerEndpoint<?, ?> methods)) {
            throw new SetupException(NAME + " takes only the endpoints of listener methods: use a Receiver.");
        }
        var listener = ListenerDeclaration.of(methods, beans());
        if (!listener.isTyped()) {
            throw new SetupException(("The listener %s takes no class with @MessageType, so it cannot use %s:"
                            + " remove its containerFactory, or add a @RecordMapping.")
                    .formatted(listener, NAME));
        }
        return createTypedContainer(methods, listener);
    }

    private ConcurrentMessageListenerContainer<byte[], byte[]> createTypedContainer(
            MethodKafkaListenerEndpoint<?, ?> endpoint, ListenerDeclaration declaration) {
        var check = new EndpointCheck(endpoint, declaration, beans());
        check.run();
        var routes = TypedRoutes.of(declaration);
        var declared = transactionsOf(declaration, endpoint.getBean());
        TypedListenerAdapter.prepare(
                endpoint,
                declaration,
                beans().getBean(KafkaListenerAnnotationBeanPostProcessor.class).getMessageHandlerMethodFactory());
        var container = super.createListenerContainer(endpoint);
        var decoder = declaration.mapping().isPresent()
                ? mappedDecoder(declaration, routes, container)
                : new CloudEventDecoder(routes, context.payloads());
        var listener = listener(container, groupOf(endpoint), decoder, preparationOf(endpoint.getBean()));
        var adapter = Objects.requireNonNull(container.getContainerProperties().getMessageListener());
        var hooks = new ListenerHooks(declaration, decoder, container, hookContext());
        var typedAdapter = new TypedListenerAdapter(adapter, declaration, declared, listener, hooks);
        container.setupMessageListener(typedAdapter);
        container.setConcurrency(Objects.requireNonNullElse(endpoint.getConcurrency(), concurrency));
        commitPeriodically(container);
        super.customizeContainer(container, endpoint);
        check.checkContainer(container, AckMode.TIME);
        return register(container, listener, typedAdapter::invokerFor);
    }

    private Map<ListenerMethod, HandlerTransaction> transactionsOf(ListenerDeclaration declaration, Object bean) {
        var declared = new LinkedHashMap<ListenerMethod, HandlerTransaction>();
        for (var method : declaration.methods()) {
            declared.put(
                    method,
                    context.resolver()
                            .resolve(
                                    method.toString(), method.method(), method.beanType(), TypedRoutes.isOnce(method)));
        }
        if (bean instanceof PreparesBatches) {
            HandlerTransaction.requireShareable(List.copyOf(declared.values()));
        }
        return declared;
    }

    private RecordDecoder mappedDecoder(
            ListenerDeclaration declaration, Routes named, MessageListenerContainer container) {
        var settings =
                new HashMap<>(Objects.requireNonNull(getConsumerFactory()).getConfigurationProperties());
        container
                .getContainerProperties()
                .getKafkaConsumerProperties()
                .forEach((name, value) -> settings.put(name.toString(), value));
        return beans().getBean(MappedRecordDecoders.class)
                .create(declaration, new MappedRoutes(declaration, named, TypedRoutes::isOnce), container, settings);
    }

    private ListenerHooks.Context hookContext() {
        var shared = Optional.of(beans().getBean(ContainerBeans.class))
                .filter(any -> beans().getBean(ListenerSettings.class).containerBeans());
        return new ListenerHooks.Context(beans(), context.transactions().timeout(), shared);
    }

    private ConfigurableListableBeanFactory beans() {
        return Objects.requireNonNull(application).getBeanFactory();
    }

    /// Postpones the customization of an endpoint's container until it has its final message listener.
    @Override
    protected void customizeContainer(
            ConcurrentMessageListenerContainer<byte[], byte[]> container, KafkaListenerEndpoint endpoint) {
        if (container.getContainerProperties().getMessageListener() == null) {
            super.customizeContainer(container, endpoint);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // All consumers of this factory read byte arrays.
    protected ConcurrentMessageListenerContainer<byte[], byte[]> createContainerInstance(
            KafkaListenerEndpoint endpoint) {
        var consumers = (ConsumerFactory<byte[], byte[]>) Objects.requireNonNull(getConsumerFactory());
        // The consumer factory is needed before the container exists, and before that has its listener.
        var made = new AtomicReference<@Nullable ConcurrentMessageListenerContainer<?, ?>>();
        var container = new ConcurrentMessageListenerContainer<byte[], byte[]>(
                new DecoratingConsumerFactory(
                        consumers,
                        decorators,
                        () -> Objects.requireNonNull(made.get()),
                        () -> keyHandlerOf(Objects.requireNonNull(made.get()))),
                super.createContainerInstance(endpoint).getContainerProperties());
        made.set(container);
        return container;
    }

    ConcurrentMessageListenerContainer<byte[], byte[]> createContainer(Receiver receiver) {
        if (AnnotatedElementUtils.hasAnnotation(ClassUtils.getUserClass(receiver), RecordMapping.class)) {
            throw new SetupException("The Receiver of the group %s cannot have a @RecordMapping: use a @KafkaListener."
                    .formatted(receiver.group()));
        }
        return createContainer(
                receiver.group(),
                receiver.topics(),
                TypedRoutes.of(receiver),
                ReceiverInvoker.of(receiver, context.resolver()),
                preparationOf(receiver));
    }

    ConcurrentMessageListenerContainer<byte[], byte[]> createContainer(
            String group, Set<String> topics, Routes routes, Invoker invoker, Optional<PreparesBatches> preparation) {
        var container = createContainer(topics.toArray(String[]::new));
        container.setBeanName(group);
        container.getContainerProperties().setGroupId(group);
        var listener = listener(container, group, new CloudEventDecoder(routes, context.payloads()), preparation);
        container.setupMessageListener(new BatchConsumerAwareMessageListener<byte[], byte[]>() {
            @Override
            public void onMessage(List<ConsumerRecord<byte[], byte[]>> records, @Nullable Consumer<?, ?> consumer) {
                listener.onMessages(records, Objects.requireNonNull(consumer), invoker);
            }
        });
        container.setConcurrency(concurrency);
        commitPeriodically(container);
        return register(container, listener, consumer -> invoker);
    }

    private BatchListener listener(
            ConcurrentMessageListenerContainer<?, ?> container,
            String group,
            RecordDecoder decoder,
            Optional<PreparesBatches> preparation) {
        var policy = context.retryPolicies().of(container);
        return new BatchListener(
                new BatchHandler(
                        new TransactionalHandler(group, decoder, context, policy, preparation.map(it -> it::prepare))),
                context,
                container,
                new ConsumerLagMetrics());
    }

    private static Optional<PreparesBatches> preparationOf(@Nullable Object listener) {
        return listener instanceof PreparesBatches prepares ? Optional.of(prepares) : Optional.empty();
    }

    private String groupOf(KafkaListenerEndpoint endpoint) {
        return endpoint.getGroupId() != null
                ? endpoint.getGroupId()
                : String.valueOf(Objects.requireNonNull(getConsumerFactory())
                        .getConfigurationProperties()
                        .get(ConsumerConfig.GROUP_ID_CONFIG));
    }

    /// Sets the container's defaults, which the application's customizers may change.
    private static void commitPeriodically(ConcurrentMessageListenerContainer<byte[], byte[]> container) {
        var properties = container.getContainerProperties();
        properties.setAckMode(AckMode.TIME);
        properties.setAckTime(COMMIT_PERIOD.toMillis());
        IdleOffsetCommitter.configure(properties, COMMIT_PERIOD);
        properties.setListenerTaskExecutor(new SimpleAsyncTaskExecutor(container.getGroupId() + "-"));
    }

    private ConcurrentMessageListenerContainer<byte[], byte[]> register(
            ConcurrentMessageListenerContainer<byte[], byte[]> container,
            BatchListener listener,
            Function<Consumer<?, ?>, Invoker> invokers) {
        var properties = container.getContainerProperties();
        properties.setAckMode(AckMode.TIME);
        properties.setAsyncAcks(false);
        properties.setObservationEnabled(false); // Each message is observed, not each batch.
        var overrides = new Properties();
        overrides.putAll(properties.getKafkaConsumerProperties());
        overrides.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        properties.setKafkaConsumerProperties(overrides);
        IdleOffsetCommitter.commitFor(container, listener);
        listener.lag().register(container, decorators.retries(), meters);
        groupMetrics.add(String.valueOf(container.getGroupId()), listener.lag(), decorators.retries(), meters);
        typed.put(container, listener.batches().decoder());
        var keys = concurrentKeys.applyAsInt(container);
        if (keys > 1) {
            concurrent.put(container, new KeyListener(listener, invokers, keys));
        }
        if (container.isAutoStartup()) {
            container.setAutoStartup(false);
            waiting.add(container);
        }
        return container;
    }
}
