package io.highwater.outbox.consume.internal.endpoint;

import java.util.function.Function;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.kafka.autoconfigure.KafkaConfigBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.kafka.support.micrometer.KafkaListenerObservationConvention;

/// The beans that Spring Boot gives to every listener container. They are looked up late, because the class that
/// defines one often has a listener too.
public record ContainerBeans(
        ObjectProvider<RecordFilterStrategy<Object, Object>> filters,
        ObjectProvider<RecordInterceptor<Object, Object>> recordInterceptors,
        ObjectProvider<BatchInterceptor<Object, Object>> batchInterceptors,
        ObjectProvider<ConsumerAwareRebalanceListener> rebalanceListeners,
        ObjectProvider<KafkaListenerObservationConvention> conventions,
        ObjectProvider<Function<MessageListenerContainer, String>> threadNames,
        ObjectProvider<ConsumerFactory<?, ?>> consumerFactories,
        KafkaProperties properties) {

    /// The records that these beans were written for.
    public RecordFormat format() {
        return RecordFormat.deserializedBy(consumerFactories.getIfUnique(() -> new DefaultKafkaConsumerFactory<>(
                KafkaConfigBuilder.of(properties).consumer().build())));
    }

    /// Adds the beans that get no records, where the container has none of their kind.
    public void configure(AbstractMessageListenerContainer<?, ?> container) {
        var settings = container.getContainerProperties();
        if (settings.getConsumerRebalanceListener() == null) {
            rebalanceListeners.ifUnique(settings::setConsumerRebalanceListener);
        }
        if (settings.getObservationConvention() == null) {
            conventions.ifUnique(settings::setObservationConvention);
        }
        if (Boolean.TRUE.equals(properties.getListener().getChangeConsumerThreadName())) {
            container.setChangeConsumerThreadName(true);
            threadNames.ifUnique(container::setThreadNameSupplier);
        }
    }
}
