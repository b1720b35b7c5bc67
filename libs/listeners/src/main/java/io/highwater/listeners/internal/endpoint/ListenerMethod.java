package io.highwater.listeners.internal.endpoint;

import io.highwater.listeners.internal.endpoint.PayloadParameter.Messages;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.InboxEntry;
import io.highwater.outbox.consume.annotation.RecordMapping;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.listener.adapter.AdapterUtils;
import org.springframework.kafka.listener.adapter.ConsumerRecordMetadata;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.kafka.support.ShareAcknowledgment;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.support.MessageHeaderAccessor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;

/// The signature of a `@KafkaListener` or `@KafkaHandler` method.
///
/// Thread-safety: immutable.
public final class ListenerMethod {
    /// Parameters of these types describe the delivery, and are never the payload.
    private static final List<Class<?>> CONTEXT_TYPES = List.of(
            Envelope.class,
            InboxEntry.class,
            Acknowledgment.class,
            ShareAcknowledgment.class,
            Consumer.class,
            ConsumerRecordMetadata.class,
            MessageHeaders.class,
            MessageHeaderAccessor.class);

    private final Method method;
    private final Class<?> beanType;
    private final List<MethodParameter> parameters;
    private final Optional<RecordMapping> mapping;
    private final Messages messages;
    private final List<PayloadParameter> payloads;

    /// @param beanType the bean's class, which resolves the type variables of an inherited method
    public ListenerMethod(Method method, Class<?> beanType) {
        this(method, beanType, true);
    }

    /// @param mayBeBatch false if the annotation specifies `batch = "false"`
    ListenerMethod(Method method, Class<?> beanType, boolean mayBeBatch) {
        this.method = method;
        this.beanType = beanType;
        this.mapping = Stream.<AnnotatedElement>of(implementation(), beanType)
                .flatMap(it -> Stream.ofNullable(AnnotatedElementUtils.findMergedAnnotation(it, RecordMapping.class)))
                .findFirst();
        var mapped = mayBeBatch ? Messages.ANY : Messages.ANY_ALSO_COLLECTIONS;
        this.messages = mapping.isEmpty() || isDefault() ? Messages.NAMED : mapped;
        this.parameters = List.of(new AnnotatedMethod(method).getMethodParameters());
        this.payloads = parameters.stream()
                .filter(ListenerMethod::mayBePayload)
                .map(this::asPayload)
                .toList();
    }

    private PayloadParameter asPayload(MethodParameter parameter) {
        return new PayloadParameter(
                ResolvableType.forMethodParameter(parameter, ResolvableType.forClass(beanType)), messages);
    }

    private static boolean mayBePayload(MethodParameter parameter) {
        return !isHeader(parameter)
                && !AdapterUtils.isKotlinContinuation(parameter.getParameterType())
                && CONTEXT_TYPES.stream().noneMatch(type -> type.isAssignableFrom(parameter.getParameterType()));
    }

    private static boolean isHeader(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(Header.class) || parameter.hasParameterAnnotation(Headers.class);
    }

    public Method method() {
        return method;
    }

    public Class<?> beanType() {
        return beanType;
    }

    /// Returns the mapping on the method, or else that on the bean's class.
    public Optional<RecordMapping> mapping() {
        return mapping;
    }

    /// Returns the [#messageClasses] with their type arguments.
    public Stream<ResolvableType> messageTypes() {
        return messageParameters().map(PayloadParameter::resolvedPayloadType);
    }

    /// Returns the message classes of the parameters, without their wrappers.
    public List<Class<?>> messageClasses() {
        return messageParameters().<Class<?>>map(PayloadParameter::payloadClass).toList();
    }

    /// Whether a message class occurs anywhere in the type of a parameter.
    public boolean mentionsMessages() {
        return messageParameters().findAny().isPresent();
    }

    /// Returns the class to which a default handler's payloads are decoded, whatever their type.
    public Class<?> payloadClass() {
        return payloads.stream()
                .<Class<?>>map(PayloadParameter::payloadClass)
                .filter(type -> !type.isAssignableFrom(String.class))
                .findFirst()
                .orElse(String.class);
    }

    boolean accepts(Object payload) {
        return payloads.stream().anyMatch(parameter -> parameter.type().isInstance(payload));
    }

    /// Whether a parameter accepts a null value: `Optional`, `ConsumerRecord` or `@Payload(required = false)`.
    boolean takesNull() {
        return messageParameters().anyMatch(parameter -> parameter.type().toClass() == Optional.class)
                || messageParameters()
                        .anyMatch(parameter -> parameter.recordFormat().isPresent())
                || parameters.stream()
                        .flatMap(parameter -> Stream.ofNullable(parameter.getParameterAnnotation(Payload.class)))
                        .anyMatch(payload -> !payload.required());
    }

    boolean mayTakeArray() {
        return messageParameters().anyMatch(PayloadParameter::mayBeArray);
    }

    public boolean takesList() {
        return messageParameters().anyMatch(PayloadParameter::isList);
    }

    /// Returns the format of a `ConsumerRecord` parameter, if any.
    public Optional<RecordFormat> recordFormat() {
        return payloads.stream()
                .flatMap(parameter -> parameter.recordFormat().stream())
                .findFirst()
                .map(this::adapt);
    }

    private RecordFormat adapt(RecordFormat declared) {
        var leavesClassOpen = mapping.isPresent() && messageClasses().equals(List.of(Object.class));
        return leavesClassOpen ? new RecordFormat(declared.key(), Object.class) : declared;
    }

    public boolean takes(Class<?> type) {
        return parameters.stream().anyMatch(parameter -> type.isAssignableFrom(parameter.getParameterType()));
    }

    public boolean takesHeaders() {
        return parameters.stream().anyMatch(ListenerMethod::isHeader)
                || Stream.of(Message.class, MessageHeaders.class, MessageHeaderAccessor.class)
                        .anyMatch(this::takes);
    }

    /// Whether the method has a parameter that neither spring-kafka nor the library resolves.
    public boolean mayUseArgumentResolver() {
        return payloads.stream()
                        .filter(parameter -> parameter.recordFormat().isEmpty())
                        .count()
                > 1;
    }

    /// Whether Spring would pass a default handler's payload to a `@Header` parameter of the same class.
    boolean confusesHeaderWithPayload() {
        return isDefault()
                && !mentionsMessages()
                && parameters.stream()
                        .anyMatch(parameter -> parameter.hasParameterAnnotation(Header.class)
                                && parameter.getParameterType().isAssignableFrom(payloadClass()));
    }

    public boolean takesKeyAsBytes() {
        return parameters.stream().anyMatch(parameter -> {
            var header = parameter.getParameterAnnotation(Header.class);
            var type = ResolvableType.forMethodParameter(parameter);
            return header != null
                    && header.name().equals(KafkaHeaders.RECEIVED_KEY)
                    && (type.toClass() == byte[].class || type.asCollection().resolveGeneric(0) == byte[].class);
        });
    }

    public boolean isDefault() {
        var handler = AnnotationUtils.findAnnotation(implementation(), KafkaHandler.class);
        return handler != null && handler.isDefault();
    }

    /// Whether the method's work may continue after it has returned.
    public boolean returnsAsyncResult() {
        return KotlinDetector.isSuspendingFunction(method) || AsyncResults.isAsync(method.getReturnType());
    }

    /// Whether Spring would run the method on another thread, with no result to wait for.
    boolean isFireAndForgetOn(Object bean) {
        return method.getReturnType() == void.class
                && (has(Async.class) || AnnotatedElementUtils.hasAnnotation(beanType, Async.class))
                && bean instanceof Advised proxy
                && Stream.of(proxy.getAdvisors()).anyMatch(AsyncAnnotationAdvisor.class::isInstance);
    }

    /// Whether spring-kafka sends the method's result to a topic.
    boolean replies() {
        return method.getReturnType() != void.class
                && (has(SendTo.class) || KafkaUtils.returnTypeMessageOrCollectionOf(method));
    }

    /// Whether the annotation is on the method or, for a `@KafkaHandler`, on the bean's class.
    public boolean has(Class<? extends Annotation> annotation) {
        return AnnotatedElementUtils.hasAnnotation(implementation(), annotation)
                || (AnnotatedElementUtils.hasAnnotation(implementation(), KafkaHandler.class)
                        && AnnotatedElementUtils.hasAnnotation(beanType, annotation));
    }

    /// Returns the method of the bean's class. For a JDK proxy, the endpoint has that of the interface.
    public Method implementation() {
        return AopUtils.getMostSpecificMethod(method, beanType);
    }

    /// Returns the message parameters. A plain message excludes others, which are records or resolved arguments.
    Stream<PayloadParameter> messageParameters() {
        if (messages != Messages.NAMED) {
            return mappedParameter().filter(PayloadParameter::mentionsMessages).stream();
        }
        var hasPlain = payloads.stream().anyMatch(PayloadParameter::isPlain);
        return payloads.stream().filter(parameter -> hasPlain ? parameter.isPlain() : parameter.mentionsMessages());
    }

    /// Chooses the payload parameter under a `@RecordMapping`. The other parameters come from argument resolvers.
    private Optional<PayloadParameter> mappedParameter() {
        var annotated = parameters.stream()
                .filter(parameter -> parameter.hasParameterAnnotation(Payload.class))
                .map(this::asPayload);
        var withoutRecords =
                payloads.stream().filter(parameter -> parameter.recordFormat().isEmpty());
        return Stream.of(annotated, withoutRecords, payloads.stream())
                .flatMap(Function.identity())
                .findFirst();
    }

    /// Returns the signature in the form `Loans.on(BookLent, Envelope)`.
    @Override
    public String toString() {
        return Stream.of(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", beanType.getSimpleName() + "." + method.getName() + "(", ")"));
    }
}
