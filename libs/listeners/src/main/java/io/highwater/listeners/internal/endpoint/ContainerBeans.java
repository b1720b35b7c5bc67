package io.highwater.listeners.internal.endpoint;

import io.highwater.listeners.internal.client.BootKafkaSettings;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.kafka.support.micrometer.KafkaListenerObservationConvention;

/// The beans that Spring Boot applies to the containers of its default factory. They are resolved lazily, because the
/// class that defines one often has a listener too.
public record ContainerBeans(
        ObjectProvider<RecordFilterStrategy<Object, Object>> filters,
        ObjectProvider<RecordInterceptor<Object, Object>> recordInterceptors,
        ObjectProvider<BatchInterceptor<Object, Object>> batchInterceptors,
        ObjectProvider<ConsumerAwareRebalanceListener> rebalanceListeners,
        ObjectProvider<KafkaListenerObservationConvention> conventions,
        ObjectProvider<Function<MessageListenerContainer, String>> threadNames,
        ObjectProvider<ConsumerFactory<?, ?>> consumerFactories,
        KafkaProperties properties,
        ConfigurableListableBeanFactory beans) {

    /// Whether the application has replaced the default factory, and therefore assigns beans to listeners itself.
    public boolean hasOwnFactory() {
        var name = KafkaListenerAnnotationBeanPostProcessor.DEFAULT_KAFKA_LISTENER_CONTAINER_FACTORY_BEAN_NAME;
        return beans.containsBeanDefinition(name)
                && !String.valueOf(beans.getBeanDefinition(name).getFactoryBeanName())
                        .startsWith(KafkaProperties.class.getPackageName());
    }

    public Optional<RecordFilterStrategy<Object, Object>> filter() {
        return shared(filters);
    }

    public Optional<RecordInterceptor<Object, Object>> recordInterceptor() {
        return shared(recordInterceptors);
    }

    public Optional<BatchInterceptor<Object, Object>> batchInterceptor() {
        return shared(batchInterceptors);
    }

    public Optional<ConsumerAwareRebalanceListener> rebalanceListener() {
        return shared(rebalanceListeners);
    }

    /// Returns the record format that these beans expect, which is that of the application's untyped listeners.
    public RecordFormat format() {
        return RecordFormat.deserializedBy(consumerFactories.getIfUnique(
                () -> new DefaultKafkaConsumerFactory<>(BootKafkaSettings.consumer(properties))));
    }

    /// Applies the thread names, and the rebalance listener and observation convention if the container has none.
    public void configure(AbstractMessageListenerContainer<?, ?> container) {
        var settings = container.getContainerProperties();
        if (settings.getConsumerRebalanceListener() == null) {
            rebalanceListener()
                    .map(bean -> new SharedRebalanceListener(bean, container.getGroupId()))
                    .ifPresent(settings::setConsumerRebalanceListener);
        }
        if (settings.getObservationConvention() == null) {
            shared(conventions).ifPresent(settings::setObservationConvention);
        }
        if (Boolean.TRUE.equals(properties.getListener().getChangeConsumerThreadName())) {
            container.setChangeConsumerThreadName(true);
            shared(threadNames).ifPresent(container::setThreadNameSupplier);
        }
    }

    private <T> Optional<T> shared(ObjectProvider<T> kind) {
        return hasOwnFactory() ? Optional.empty() : Optional.ofNullable(kind.getIfUnique());
    }
}
