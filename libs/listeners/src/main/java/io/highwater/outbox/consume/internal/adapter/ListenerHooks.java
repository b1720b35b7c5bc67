package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.batch.RecordDecoder;
import io.highwater.outbox.consume.internal.endpoint.ContainerBeans;
import io.highwater.outbox.consume.internal.endpoint.ListenerDeclaration;
import io.highwater.outbox.consume.internal.endpoint.ListenerMethod;
import io.highwater.outbox.consume.internal.endpoint.RecordFormat;
import io.highwater.outbox.consume.internal.failure.DeadLetterRecoverer;
import io.highwater.outbox.consume.internal.transaction.HandlerTimeout;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.kafka.support.micrometer.KafkaListenerObservationConvention;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;

/// Chooses the filter and the interceptors of one typed listener. As in spring-kafka, those that are set on the
/// listener or on its container take precedence over the application's beans.
///
/// Thread-safety: any thread.
public final class ListenerHooks {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerHooks.class);

    private final ListenerDeclaration listener;
    private final RecordDecoder decoder;
    private final AbstractMessageListenerContainer<byte[], byte[]> container;
    private final Context context;
    private final @Nullable RecordFilter filter;
    /// The interceptor, resolved at the first record, when the application has finished configuring the container.
    private final SingletonSupplier<Optional<Interception>> interception;

    /// @param shared the application's container beans; empty if `highwater.listener.container-beans` is false
    public record Context(
            ConfigurableListableBeanFactory beans, HandlerTimeout timeout, Optional<ContainerBeans> shared) {}

    /// @param container the listener container, after the endpoint has set it up
    public ListenerHooks(
            ListenerDeclaration listener,
            RecordDecoder decoder,
            AbstractMessageListenerContainer<byte[], byte[]> container,
            Context context) {
        this.listener = listener;
        this.decoder = decoder;
        this.container = container;
        this.context = context;
        this.filter = namedFilter().or(this::sharedFilter).orElse(null);
        this.interception = SingletonSupplier.of(this::chooseInterceptor);
        context.shared().ifPresent(shared -> shared.configure(container));
    }

    private Optional<RecordFilter> namedFilter() {
        return Optional.ofNullable(listener.filter()).map(named -> {
            var type = typeOf(named, RecordFilterStrategy.class);
            var format = RecordFormat.declaredBy(type);
            if (format.equals(RecordFormat.BYTES) && type.resolveGeneric(1) != byte[].class) {
                LOG.warn(
                        "The filter of the typed listener {} gets keys and values as byte[]. For others, declare its bean as RecordFilterStrategy<String, TheMessage>.",
                        listener);
            }
            return new RecordFilter(untyped(named), viewIn(format), invokerOf(named), false);
        });
    }

    private Optional<RecordFilter> sharedFilter() {
        return context.shared()
                .flatMap(shared -> shared.filter()
                        .map(bean -> new RecordFilter(bean, viewIn(shared.format()), invokerOf(bean), true)));
    }

    /// Chooses the batch interceptor for a list parameter, and otherwise the record interceptor, like spring-kafka.
    private Optional<Interception> chooseInterceptor() {
        return context.shared()
                .flatMap(shared ->
                        listener.any(ListenerMethod::takesList) ? batchInterceptor(shared) : recordInterceptor(shared));
    }

    /// Returns the `BatchInterceptor` bean, unless the container has its own interceptor, which it calls itself.
    private Optional<Interception> batchInterceptor(ContainerBeans shared) {
        return shared.batchInterceptor()
                .filter(bean -> container.getBatchInterceptor() == null)
                .map(bean -> new Interception(bean, viewIn(shared.format()), invokerOf(bean)));
    }

    @SuppressWarnings("unchecked") // RecordView supplies the classes that the interceptor expects.
    private Optional<Interception> recordInterceptor(ContainerBeans shared) {
        var bean = shared.recordInterceptor();
        return Optional.ofNullable((RecordInterceptor<Object, Object>) (Object) container.getRecordInterceptor())
                .or(() -> bean)
                .map(it -> Interception.ofRecords(it, viewFor(it, bean.orElse(null)), invokerOf(it)));
    }

    /// @param bean the application's interceptor bean, which gets records in the format of untyped listeners
    private RecordView viewFor(Object hook, @Nullable Object bean) {
        return viewIn(context.shared()
                .filter(shared -> hook.equals(bean))
                .map(ContainerBeans::format)
                .orElseGet(() -> RecordFormat.declaredBy(typeOf(hook, RecordInterceptor.class))));
    }

    /// Returns the hook's generic type. For a lambda, only the bean definition has the type arguments.
    private ResolvableType typeOf(Object hook, Class<?> kind) {
        var beans = context.beans();
        return Stream.of(beans.getBeanNamesForType(kind, false, false))
                .filter(name -> beans.containsBeanDefinition(name) && hook.equals(beans.getSingleton(name)))
                .map(name ->
                        beans.getMergedBeanDefinition(name).getResolvableType().as(kind))
                .filter(ResolvableType::hasResolvableGenerics)
                .findFirst()
                .orElseGet(() -> ResolvableType.forClass(kind, AopUtils.getTargetClass(hook)));
    }

    private HookInvoker invokerOf(Object hook) {
        return new HookInvoker(
                context.timeout(),
                String.valueOf(container.getGroupId()),
                hook.getClass().getName());
    }

    private RecordView viewIn(RecordFormat format) {
        var json = context.beans().getBeanProvider(JsonMapper.class).getIfUnique(JsonMapper::shared);
        return new RecordView(listener, format, decoder, json);
    }

    @SuppressWarnings("unchecked") // RecordView supplies the classes that the filter expects.
    private static RecordFilterStrategy<Object, Object> untyped(RecordFilterStrategy<?, ?> filter) {
        return (RecordFilterStrategy<Object, Object>) filter;
    }

    /// Applies the filter, and discards the listener's own dead letters, which would be dead-lettered again.
    ///
    /// @param records the fetched records, as returned by the interceptor
    List<ConsumerRecord<byte[], byte[]>> filter(
            List<ConsumerRecord<byte[], byte[]>> fetched, List<ConsumerRecord<byte[], byte[]>> records) {
        var pattern = container.getContainerProperties().getTopicPattern();
        var wanted = pattern == null
                ? records
                : records.stream()
                        .filter(record -> !isDeadLetterOf(pattern, record.topic()))
                        .toList();
        return filter == null ? wanted : filter.apply(fetched, wanted);
    }

    private static boolean isDeadLetterOf(Pattern pattern, String topic) {
        return topic.endsWith(DeadLetterRecoverer.SUFFIX)
                && pattern.matcher(topic.substring(0, topic.length() - DeadLetterRecoverer.SUFFIX.length()))
                        .matches();
    }

    boolean filterHasSeen(ConsumerRecord<?, ?> record) {
        return filter != null && filter.hasSeen(record);
    }

    Optional<Interception> interception() {
        return interception.obtain();
    }

    @Nullable
    KafkaListenerObservationConvention observationConvention() {
        return container.getContainerProperties().getObservationConvention();
    }
}
