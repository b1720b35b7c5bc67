package io.highwater.listeners;

import io.highwater.listeners.internal.endpoint.ContainerBeans;
import io.highwater.listeners.internal.retry.DeliveryFailures;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.kafka.support.converter.BatchMessageConverter;
import org.springframework.kafka.support.converter.RecordMessageConverter;
import org.springframework.kafka.transaction.KafkaAwareTransactionManager;

/// Logs at startup which of the application's container beans and settings apply to typed listeners. It rejects none,
/// because untyped listeners may need them.
record ContainerBeansCheck(ContainerBeans shared, Environment environment) {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerBeansCheck.class);
    private static final String SETTINGS = "spring.kafka.listener";
    private static final String DEFAULT_FACTORY =
            KafkaListenerAnnotationBeanPostProcessor.DEFAULT_KAFKA_LISTENER_CONTAINER_FACTORY_BEAN_NAME;

    /// Settings that typed listeners apply, or whose purpose they fulfil anyway.
    private static final Set<String> USED_SETTINGS =
            Set.of("autostartup", "changeconsumerthreadname", "idleeventinterval", "observationenabled", "ackmode");

    private static final List<Class<?>> SHARED_KINDS = List.of(
            RecordFilterStrategy.class,
            RecordInterceptor.class,
            BatchInterceptor.class,
            ConsumerAwareRebalanceListener.class);

    private static final List<Class<?>> UNUSED_KINDS = List.of(
            CommonErrorHandler.class,
            AfterRollbackProcessor.class,
            KafkaAwareTransactionManager.class,
            ContainerCustomizer.class,
            RecordMessageConverter.class,
            BatchMessageConverter.class);

    void run() {
        var inUse = Stream.of(
                        shared.filter(),
                        shared.recordInterceptor(),
                        shared.batchInterceptor(),
                        shared.rebalanceListener())
                .<Object>flatMap(Optional::stream)
                .toList();
        var used = namesOf(SHARED_KINDS, inUse::contains);
        if (!used.isEmpty()) {
            LOG.info(
                    "Typed listeners use the beans {}, unless highwater.listener.container-beans is false.",
                    String.join(", ", used));
        }
        var unused = new TreeSet<>(namesOf(UNUSED_KINDS, bean -> true));
        unused.remove(DeliveryFailures.UNTYPED_ERROR_HANDLER);
        unused.addAll(unusedSettings());
        if (shared.hasOwnFactory()) {
            unused.add(DEFAULT_FACTORY + " with its filter and interceptors");
        }
        if (!unused.isEmpty()) {
            LOG.info(
                    "Typed listeners have their own conversion, retries and dead letters, and do not use {}."
                            + " To change their containers, use highwater.listener.* or a containerPostProcessor.",
                    String.join(", ", unused));
        }
    }

    /// Returns the names of the matching beans, without instantiating any bean.
    private List<String> namesOf(List<Class<?>> kinds, Predicate<Object> condition) {
        var beans = shared.beans();
        return kinds.stream()
                .flatMap(kind -> Stream.of(beans.getBeanNamesForType(kind, false, false)))
                .filter(name -> beans.containsSingleton(name) && condition.test(beans.getBean(name)))
                .toList();
    }

    private List<String> unusedSettings() {
        var settings = Binder.get(environment).bind(SETTINGS, Bindable.mapOf(String.class, String.class));
        return settings.orElseGet(Map::of).keySet().stream()
                .filter(name ->
                        !USED_SETTINGS.contains(name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT)))
                .map(name -> SETTINGS + "." + name)
                .toList();
    }
}
