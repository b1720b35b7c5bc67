package io.highwater.outbox.consume.internal.endpoint;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.format.support.FormattingConversionService;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor;
import org.springframework.kafka.config.AbstractKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.support.converter.BatchMessageConverter;
import org.springframework.kafka.support.converter.BatchMessagingMessageConverter;
import org.springframework.kafka.support.converter.MessageConverter;

/// Detects whether the container factory that a listener names converts its payloads, and assumes so when in doubt.
/// Otherwise spring-kafka would drop each of its messages.
public record ApplicationConverters(ConfigurableListableBeanFactory beans) {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationConverters.class);

    /// Whether a plain container of this factory would convert the listener's messages.
    private boolean convert(ListenerDeclaration listener, KafkaListenerContainerFactory<?> factory) {
        if (!(factory instanceof AbstractKafkaListenerContainerFactory<?, ?, ?> known)
                || hasDeserializer(listener, known.getConsumerFactory())) {
            return true;
        }
        // Converters do not apply to the value inside a ConsumerRecord.
        var takesRecords = listener.methods().stream()
                .flatMap(ListenerMethod::messageParameters)
                .allMatch(parameter -> parameter.recordFormat().isPresent());
        return !takesRecords
                && (listener.sets(KafkaListener::contentTypeConverter)
                        || hasArgumentConversion(listener)
                        || hasMessageConverter(listener, factory));
    }

    /// Extends [#convert] to conversions that a customizer, an interceptor or a `String` constructor might perform.
    /// Must be called after the containers are created.
    public boolean mayConvert(ListenerDeclaration listener, KafkaListenerContainerFactory<?> factory) {
        return convert(listener, factory)
                || anyContainerHasOwnDeserializer()
                || (factory instanceof AbstractKafkaListenerContainerFactory<?, ?, ?> known
                        && (known.getRecordInterceptor() != null || known.getBatchInterceptor() != null))
                || listener.methods().stream()
                        .flatMap(method -> method.messageClasses().stream())
                        .anyMatch(type ->
                                DefaultConversionService.getSharedInstance().canConvert(String.class, type));
    }

    /// Checks all containers for a deserializer, because a container does not expose which method it calls.
    private boolean anyContainerHasOwnDeserializer() {
        return beans.getBeanProvider(KafkaListenerEndpointRegistry.class).stream()
                .flatMap(registry -> registry.getListenerContainers().stream())
                .map(container -> container.getContainerProperties().getKafkaConsumerProperties())
                .anyMatch(Deserializers.VALUE::mayDecode);
    }

    public static void warnOfMissingInbox(ListenerDeclaration listener) {
        LOG.warn(
                "The listener {} is left to spring-kafka and the application's converter, so it has no inbox and no dead letters."
                        + " If no converter makes its parameter, every message is dropped."
                        + " For an inbox, let it take the message class itself, and name no containerFactory.",
                listener);
    }

    private boolean hasDeserializer(ListenerDeclaration listener, @Nullable ConsumerFactory<?, ?> consumers) {
        var mayOverride = listener.annotations().stream()
                .flatMap(annotation -> Stream.of(annotation.properties()))
                .map(property -> String.valueOf(beans.resolveEmbeddedValue(property)))
                .anyMatch(property -> property.contains(Deserializers.VALUE.setting()) || property.startsWith("#{"));
        try {
            return mayOverride
                    || consumers == null
                    || RecordFormat.deserializedBy(consumers).isDecoded();
        } catch (UnsupportedOperationException e) { // A consumer factory need not expose its settings.
            return true;
        }
    }

    private boolean hasArgumentConversion(ListenerDeclaration listener) {
        var registrar =
                beans.getBean(KafkaListenerAnnotationBeanPostProcessor.class).getEndpointRegistrar();
        return registrar.getMessageHandlerMethodFactory() != null
                || registrar.getCustomMethodArgumentResolvers().stream()
                        .anyMatch(resolver ->
                                listener.any(method -> method.hasMessageParameter(resolver::supportsParameter)))
                || hasConverterBean(listener);
    }

    /// Whether a converter bean produces a message class. Most applications have unrelated ones, such as Flyway's.
    private boolean hasConverterBean(ListenerDeclaration listener) {
        var converters = new FormattingConversionService();
        try {
            ApplicationConversionService.addBeans(converters, beans);
        } catch (IllegalArgumentException | BeansException e) { // A converter's types cannot be resolved.
            return true;
        }
        return listener.methods().stream()
                .flatMap(ListenerMethod::messageParameters)
                .flatMap(parameter -> Stream.of(
                        TypeDescriptor.valueOf(parameter.payloadClass()),
                        new TypeDescriptor(parameter.type(), null, null)))
                .anyMatch(type -> converters.canConvert(TypeDescriptor.valueOf(String.class), type)
                        || converters.canConvert(TypeDescriptor.valueOf(byte[].class), type));
    }

    /// Detects the factory's message converter with a probe endpoint, because the factory has no getter for it.
    private static boolean hasMessageConverter(ListenerDeclaration listener, KafkaListenerContainerFactory<?> factory) {
        var probe = new Probe();
        probe.setTopics("probe");
        if (listener.sets(KafkaListener::batch)) {
            probe.setBatchListener(listener.annotations().stream().anyMatch(it -> Boolean.parseBoolean(it.batch())));
        }
        try {
            factory.createListenerContainer(probe);
            return true;
        } catch (Answer answer) {
            return answer.hasConverter;
        } catch (RuntimeException e) { // A factory subclass may need endpoint properties that the probe lacks.
            return true;
        }
    }

    /// An endpoint that aborts the creation of its container, before the application's customizers run.
    public static final class Probe extends MethodKafkaListenerEndpoint<Object, Object> {
        private Probe() {}

        @Override
        public void setupListenerContainer(MessageListenerContainer container, @Nullable MessageConverter converter) {
            // Spring Boot always sets a batch converter, which only delegates.
            if (converter != null && converter.getClass() == BatchMessagingMessageConverter.class) {
                throw new Answer(((BatchMessageConverter) converter).getRecordMessageConverter() != null);
            }
            throw new Answer(converter != null);
        }
    }

    @SuppressWarnings("serial")
    private static final class Answer extends RuntimeException {
        private final boolean hasConverter;

        Answer(boolean hasConverter) {
            this.hasConverter = hasConverter;
        }
    }
}
