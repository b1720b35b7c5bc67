package io.highwater.listeners;

import io.highwater.listeners.internal.adapter.ListenerHooks;
import io.highwater.listeners.internal.adapter.ReceiverInvoker;
import io.highwater.listeners.internal.adapter.TypedListenerAdapter;
import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.listeners.internal.decode.CloudEventDecoder;
import io.highwater.listeners.internal.decode.MappedRecordDecoders;
import io.highwater.listeners.internal.decode.MappedRoutes;
import io.highwater.listeners.internal.decode.RecordDecoder;
import io.highwater.listeners.internal.decode.Routes;
import io.highwater.listeners.internal.decode.TypedRoutes;
import io.highwater.listeners.internal.endpoint.ContainerBeans;
import io.highwater.listeners.internal.endpoint.EndpointCheck;
import io.highwater.listeners.internal.endpoint.ListenerDeclaration;
import io.highwater.listeners.internal.endpoint.ListenerMethod;
import io.highwater.listeners.internal.handle.HandlerContext;
import io.highwater.listeners.internal.handle.Invoker;
import io.highwater.listeners.internal.handle.TransactionalHandler;
import io.highwater.listeners.internal.handle.UnsynchronizedCalls;
import io.highwater.listeners.internal.poll.QueueingConsumerFactory;
import io.highwater.listeners.internal.poll.TypedContainer;
import io.highwater.listeners.internal.poll.TypedListener;
import io.highwater.listeners.internal.readmodel.Declarations;
import io.highwater.listeners.internal.transaction.HandlerTransaction;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.PreparesBatches;
import io.highwater.outbox.consume.Receiver;
import io.highwater.outbox.consume.annotation.RecordMapping;
import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.schema.SetupException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.ClassUtils;

/// Creates the containers of typed listeners: each [Receiver], and each `@KafkaListener` whose methods accept messages
/// (records with a message type name).
final class MessageListenerContainerFactory extends ConcurrentKafkaListenerContainerFactory<byte[], byte[]> {
    /// The name of the bean.
    public static final String NAME = "highwaterListenerContainerFactory";

    private final HandlerContext handlers;
    private final QueueingConsumerFactory.Context consumers;
    private final PayloadReader payloads;
    private final ListenerSettings settings;
    private final List<TypedContainer> typed = new CopyOnWriteArrayList<>();
    private Duration idleEventInterval = Duration.ofSeconds(2);
    private volatile Consumer<TypedContainer> lateCheck = container -> {};
    private @Nullable ConfigurableApplicationContext application;

    MessageListenerContainerFactory(
            HandlerContext handlers,
            QueueingConsumerFactory.Context consumers,
            PayloadReader payloads,
            ListenerSettings settings) {
        this.handlers = handlers;
        this.consumers = consumers;
        this.payloads = payloads;
        this.settings = settings;
    }

    @Override
    public void setApplicationContext(ApplicationContext application) {
        super.setApplicationContext(application);
        this.application = (ConfigurableApplicationContext) application;
    }

    void setIdleEventInterval(Duration interval) {
        idleEventInterval = interval;
    }

    /// Sets the check for the listeners of beans that are created from now on.
    void setLateCheck(Consumer<TypedContainer> check) {
        lateCheck = check;
    }

    /// Whether any typed listener is a `@KafkaListener`, and not a [Receiver].
    boolean hasTypedMethods() {
        return typed.stream().anyMatch(container -> container.listener().invokers() instanceof TypedListenerAdapter);
    }

    /// Returns all typed containers, including those that the application starts itself.
    List<TypedContainer> typedContainers() {
        return List.copyOf(typed);
    }

    /// Returns the containers to start as soon as their topics exist.
    List<TypedContainer> waitingForTopics() {
        return typed.stream().filter(TypedContainer::startsWithTopics).toList();
    }

    @Override
    public TypedContainer createListenerContainer(KafkaListenerEndpoint endpoint) {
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

    private TypedContainer createTypedContainer(
            MethodKafkaListenerEndpoint<?, ?> endpoint, ListenerDeclaration declaration) {
        var check = new EndpointCheck(endpoint, declaration, beans());
        check.run();
        var routes = TypedRoutes.of(declaration);
        var declared = transactionsOf(declaration, endpoint.getBean());
        TypedListenerAdapter.prepare(
                endpoint,
                declaration,
                beans().getBean(KafkaListenerAnnotationBeanPostProcessor.class).getMessageHandlerMethodFactory());
        var container = (TypedContainer) super.createListenerContainer(endpoint);
        var decoder = declaration.mapping().isPresent()
                ? mappedDecoder(declaration, routes, container)
                : cloudEventDecoder(routes, declaration);
        var hookContext = new ListenerHooks.Context(
                beans(), consumers.timeout(), beans().getBean(ContainerBeans.class), settings.containerBeans());
        var adapter = new TypedListenerAdapter(
                Objects.requireNonNull(container.getContainerProperties().getMessageListener()),
                declaration,
                declared,
                new ListenerHooks(declaration, decoder, container, hookContext));
        container.setupMessageListener(adapter);
        container.setConcurrency(Objects.requireNonNullElse(endpoint.getConcurrency(), settings.concurrency()));
        var code = Arrays.asList(
                endpoint.getBean(),
                declaration.methods().stream().map(ListenerMethod::method).toList(),
                declaration.filter());
        var isFenced = declared.entrySet().stream()
                .allMatch(each ->
                        TypedRoutes.isOnce(each.getKey()) && each.getValue().enclosesHandler());
        setListener(
                container,
                describe(container, nameOf(declaration), endpoint.getBean(), groupOf(endpoint), isFenced),
                decoder,
                adapter,
                code);
        super.customizeContainer(container, endpoint);
        check.checkGroup(container, container.startsWithTopics());
        lateCheck.accept(container);
        return register(container);
    }

    private Map<ListenerMethod, HandlerTransaction> transactionsOf(ListenerDeclaration declaration, Object bean) {
        var declared = new LinkedHashMap<ListenerMethod, HandlerTransaction>();
        for (var method : declaration.methods()) {
            declared.put(
                    method,
                    handlers.resolver()
                            .resolve(
                                    method.toString(), method.method(), method.beanType(), TypedRoutes.isOnce(method)));
        }
        if (declaration.any(ListenerMethod::takesList)) {
            declared.values().forEach(HandlerTransaction::requireBatchable);
        }
        if (bean instanceof PreparesBatches) {
            HandlerTransaction.requireShareable(List.copyOf(declared.values()));
        }
        if (!declared.values().stream().allMatch(HandlerTransaction::enclosesHandler)) {
            UnsynchronizedCalls.applyTo(bean);
        }
        return declared;
    }

    private RecordDecoder cloudEventDecoder(Routes routes, Object listener) {
        routes.all().forEach(route -> route.requireDecodable(payloads, listener));
        return new CloudEventDecoder(routes, payloads);
    }

    private RecordDecoder mappedDecoder(
            ListenerDeclaration declaration, Routes named, MessageListenerContainer container) {
        return beans().getBean(MappedRecordDecoders.class)
                .create(
                        declaration,
                        new MappedRoutes(declaration, named, TypedRoutes::isOnce),
                        container,
                        clientOf(container));
    }

    private Map<String, Object> clientOf(MessageListenerContainer container) {
        var client = new HashMap<>(Objects.requireNonNull(getConsumerFactory()).getConfigurationProperties());
        container
                .getContainerProperties()
                .getKafkaConsumerProperties()
                .forEach((name, value) -> client.put(name.toString(), value));
        return client;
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
    protected TypedContainer createContainerInstance(KafkaListenerEndpoint endpoint) {
        var clients = (ConsumerFactory<byte[], byte[]>) Objects.requireNonNull(getConsumerFactory());
        return TypedContainer.create(
                container -> new QueueingConsumerFactory(clients, consumers, container),
                super.createContainerInstance(endpoint).getContainerProperties());
    }

    TypedContainer createContainer(Receiver receiver) {
        if (AnnotatedElementUtils.hasAnnotation(ClassUtils.getUserClass(receiver), RecordMapping.class)) {
            throw new SetupException("The Receiver of the group %s cannot have a @RecordMapping: use a @KafkaListener."
                    .formatted(receiver.group()));
        }
        var decoder = cloudEventDecoder(TypedRoutes.of(receiver), "of the group " + receiver.group());
        var invoker = ReceiverInvoker.of(receiver, handlers.resolver());
        if (receiver instanceof PreparesBatches) {
            invoker.transaction().requireBatchable();
        }
        if (!invoker.transaction().enclosesHandler()) {
            UnsynchronizedCalls.applyTo(receiver);
        }
        var container = (TypedContainer) createContainer(receiver.topics().toArray(String[]::new));
        container.setBeanName(receiver.group());
        container.getContainerProperties().setGroupId(receiver.group());
        // The consumer has queued the records for its workers by the time that the container passes them on.
        container.setupMessageListener((BatchMessageListener<byte[], byte[]>) records -> {});
        container.setConcurrency(settings.concurrency());
        var name = ClassUtils.getShortName(ClassUtils.getUserClass(receiver));
        var isFenced = TypedRoutes.isOnce(receiver)
                && invoker.transaction().enclosesHandler()
                && !receiver.messages().contains(Envelope.class);
        setListener(
                container,
                describe(container, name, receiver, receiver.group(), isFenced),
                decoder,
                (consumer, attempt) -> invoker,
                receiver);
        return register(container);
    }

    private Declarations.Listener describe(
            TypedContainer container, String name, Object bean, String group, boolean isFenced) {
        return new Declarations.Listener(
                name, bean, group, topicsOf(container), isFenced, KafkaClients.adminOf(clientOf(container)));
    }

    private static List<String> topicsOf(TypedContainer container) {
        var topics = container.getContainerProperties().getTopics();
        return topics == null ? List.of() : List.of(topics);
    }

    private void setListener(
            TypedContainer container,
            Declarations.Listener listener,
            RecordDecoder decoder,
            Invoker.Factory invokers,
            Object code) {
        var handler = new TransactionalHandler(
                listener.group(),
                decoder,
                handlers,
                settings.retryPolicies().of(container),
                listener.bean() instanceof PreparesBatches prepares
                        ? Optional.of(prepares::prepare)
                        : Optional.empty());
        container.setListener(
                new TypedListener(
                        listener.name(),
                        handler,
                        invokers,
                        code,
                        settings.concurrentKeysOf(container),
                        consumers.readModels().declare(listener)),
                idleEventInterval);
    }

    private static String nameOf(ListenerDeclaration declaration) {
        var first = declaration.methods().getFirst();
        return declaration.methods().size() == 1
                ? first.toString()
                : first.beanType().getSimpleName();
    }

    private String groupOf(KafkaListenerEndpoint endpoint) {
        return endpoint.getGroupId() != null
                ? endpoint.getGroupId()
                : String.valueOf(Objects.requireNonNull(getConsumerFactory())
                        .getConfigurationProperties()
                        .get(ConsumerConfig.GROUP_ID_CONFIG));
    }

    private TypedContainer register(TypedContainer container) {
        container.checkCustomization();
        consumers.active().registerGauges(container.listener().handler().group(), topicsOf(container));
        typed.add(container);
        return container;
    }
}
