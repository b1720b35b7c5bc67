package io.highwater.outbox.consume;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.core.env.Environment;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.support.converter.BatchMessageConverter;
import org.springframework.kafka.support.converter.RecordMessageConverter;

/// Names what an application has set up for its listeners, and the typed ones do not use. It only warns, because the
/// application's untyped listeners may need it.
record UnusedBeansCheck(ConfigurableListableBeanFactory beans, Environment environment) {
    private static final Logger LOG = LoggerFactory.getLogger(UnusedBeansCheck.class);
    private static final String SETTINGS = "spring.kafka.listener";

    /// Typed listeners follow these, or do what they ask for in any case.
    private static final Set<String> USED_SETTINGS =
            Set.of("autostartup", "changeconsumerthreadname", "observationenabled", "ackmode");

    private static final List<Class<?>> UNUSED_KINDS = List.of(
            CommonErrorHandler.class,
            AfterRollbackProcessor.class,
            ContainerCustomizer.class,
            RecordMessageConverter.class,
            BatchMessageConverter.class);

    void run(MessageListenerContainerFactory factory) {
        var unused = new TreeSet<String>();
        UNUSED_KINDS.stream()
                .flatMap(kind -> Stream.of(beans.getBeanNamesForType(kind, false, false)))
                .filter(name -> !factory.handlesErrorsWith(beans.getSingleton(name)))
                .forEach(unused::add);
        var usual = KafkaListenerAnnotationBeanPostProcessor.DEFAULT_KAFKA_LISTENER_CONTAINER_FACTORY_BEAN_NAME;
        if (!beans.isTypeMatch(usual, MessageListenerContainerFactory.class)) {
            if (!isAutoConfigured(usual)) {
                unused.add(usual);
            }
            unusedSettings().forEach(unused::add);
        }
        if (!unused.isEmpty()) {
            LOG.warn(
                    "Typed listeners have their own conversion, retries and dead letters, and do not use {}."
                            + " To change their containers, use highwater.listener.* or a containerPostProcessor.",
                    String.join(", ", unused));
        }
    }

    private boolean isAutoConfigured(String name) {
        return beans.containsBeanDefinition(name)
                && String.valueOf(beans.getBeanDefinition(name).getFactoryBeanName())
                        .startsWith(KafkaProperties.class.getPackageName());
    }

    private Stream<String> unusedSettings() {
        return Binder.get(environment)
                .bind(SETTINGS, Bindable.mapOf(String.class, String.class))
                .orElseGet(Map::of)
                .keySet()
                .stream()
                .filter(name ->
                        !USED_SETTINGS.contains(name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT)))
                .map(name -> SETTINGS + "." + name);
    }
}
