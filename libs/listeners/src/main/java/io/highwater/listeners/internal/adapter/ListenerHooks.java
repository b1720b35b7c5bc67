package io.highwater.listeners.internal.adapter;

import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.listeners.internal.decode.RecordDecoder;
import io.highwater.listeners.internal.endpoint.ContainerBeans;
import io.highwater.listeners.internal.endpoint.ListenerDeclaration;
import io.highwater.listeners.internal.endpoint.ListenerMethod;
import io.highwater.listeners.internal.endpoint.RecordFormat;
import io.highwater.listeners.internal.poll.TypedContainer;
import io.highwater.listeners.internal.transaction.HandlerTimeout;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.kafka.listener.BatchInterceptor;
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
    private final ListenerDeclaration listener;
    private final RecordDecoder decoder;
    private final TypedContainer container;
    private final Context context;
    private final @Nullable RecordFilter filter;
    /// The interceptors, resolved at the start, when the application has finished configuring the container.
    private final SingletonSupplier<Optional<Interception>> batchInterception;

    private final SingletonSupplier<Optional<Interception>> recordInterception;

    /// @param sharesBeans the setting `highwater.listener.container-beans`
    public record Context(
            ConfigurableListableBeanFactory beans, HandlerTimeout timeout, ContainerBeans all, boolean sharesBeans) {
        Optional<ContainerBeans> shared() {
            return sharesBeans ? Optional.of(all) : Optional.empty();
        }
    }

    /// @param container the listener container, after the endpoint has set it up
    public ListenerHooks(
            ListenerDeclaration listener, RecordDecoder decoder, TypedContainer container, Context context) {
        this.listener = listener;
        this.decoder = decoder;
        this.container = container;
        this.context = context;
        this.filter = namedFilter().or(this::sharedFilter).orElse(null);
        this.batchInterception = SingletonSupplier.of(this::batchInterceptor);
        this.recordInterception = SingletonSupplier.of(this::recordInterceptor);
        context.shared().ifPresent(shared -> shared.configure(container));
    }

    /// A filter that names no classes gets what it would get from spring-kafka, like the application's beans.
    private Optional<RecordFilter> namedFilter() {
        return Optional.ofNullable(listener.filter()).map(named -> {
            var type = typeOf(named, RecordFilterStrategy.class);
            var namesClasses = Stream.of(type.getGenerics()).anyMatch(generic -> generic.toClass() != Object.class);
            var format =
                    namesClasses ? RecordFormat.declaredBy(type) : context.all().format();
            return new RecordFilter(untyped(named), viewIn(format), invokerOf(named), false);
        });
    }

    private Optional<RecordFilter> sharedFilter() {
        return context.shared()
                .flatMap(shared -> shared.filter()
                        .map(bean -> new RecordFilter(bean, viewIn(shared.format()), invokerOf(bean), true)));
    }

    /// As in spring-kafka, the `BatchInterceptor` bean applies only to a list parameter.
    @SuppressWarnings("unchecked") // RecordView supplies the classes that the interceptor expects.
    private Optional<Interception> batchInterceptor() {
        var bean = context.shared()
                .filter(_ -> listener.any(ListenerMethod::takesList))
                .flatMap(ContainerBeans::batchInterceptor);
        return Optional.ofNullable((BatchInterceptor<Object, Object>) (Object) container.batchInterceptorOfWorkers())
                .or(() -> bean)
                .map(it -> new Interception(it, viewFor(it, BatchInterceptor.class, bean.orElse(null)), invokerOf(it)));
    }

    @SuppressWarnings("unchecked") // RecordView supplies the classes that the interceptor expects.
    private Optional<Interception> recordInterceptor() {
        var bean = context.shared().flatMap(ContainerBeans::recordInterceptor);
        return Optional.ofNullable((RecordInterceptor<Object, Object>) (Object) container.getRecordInterceptor())
                .or(() -> bean)
                .filter(_ -> !listener.any(ListenerMethod::takesList))
                .map(it -> Interception.ofRecords(
                        it, viewFor(it, RecordInterceptor.class, bean.orElse(null)), invokerOf(it)));
    }

    /// @param bean the application's interceptor bean, which gets records in the format of untyped listeners
    private RecordView viewFor(Object hook, Class<?> kind, @Nullable Object bean) {
        return viewIn(hook.equals(bean) ? context.all().format() : RecordFormat.declaredBy(typeOf(hook, kind)));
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
    private List<ConsumerRecord<byte[], byte[]>> filter(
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
        return topic.endsWith(DeadLetterTopics.SUFFIX)
                && pattern.matcher(topic.substring(0, topic.length() - DeadLetterTopics.SUFFIX.length()))
                        .matches();
    }

    boolean interceptsRecords() {
        return recordInterception.obtain().isPresent();
    }

    /// Runs the interceptors and then the filter around the handling of the records that they keep.
    void around(
            List<ConsumerRecord<byte[], byte[]>> fetched,
            Consumer<Object, Object> consumer,
            java.util.function.Consumer<List<ConsumerRecord<byte[], byte[]>>> handling) {
        java.util.function.Consumer<List<ConsumerRecord<byte[], byte[]>>> chain =
                records -> handling.accept(filter(fetched, records));
        for (var interception : List.of(recordInterception.obtain(), batchInterception.obtain())) {
            var inner = chain;
            if (interception.isPresent()) {
                chain = records -> interception.get().around(records, consumer, inner);
            }
        }
        chain.accept(fetched);
    }

    @Nullable
    KafkaListenerObservationConvention observationConvention() {
        return container.getContainerProperties().getObservationConvention();
    }
}
