package io.highwater.outbox.consume;

import io.highwater.outbox.consume.internal.batch.BatchHandler;
import io.highwater.outbox.consume.internal.decode.PositionIds;
import io.highwater.outbox.consume.internal.topic.DeadLetterTopics;
import io.highwater.outbox.outage.OutageLog;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.kafka.autoconfigure.ConcurrentKafkaListenerContainerFactoryConfigurer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.CommonErrorHandler;

/// The starter's listener configuration: all listeners use the container factory of typed listeners, all failures
/// become dead letters, and each [Subscription] bean gets a listener container.
@Configuration(proxyBeanMethods = false)
@SuppressWarnings("deprecation")
public class ListenerConfiguration {
    @Bean
    OutageLog databaseOutages(BatchHandler.Context context) {
        return context.outages();
    }

    @Bean
    CommonErrorHandler deliveryFailures(
            KafkaTemplate<?, ?> deadLetters,
            ListenerSettings settings,
            OutageLog databaseOutages,
            DeadLetterTopics topics,
            PositionIds positionIds,
            MeterRegistry meters) {
        return DeliveryFailures.errorHandler(
                deadLetters,
                settings.retryPolicies(),
                databaseOutages,
                meters,
                topics::createIfMissing,
                positionIds::assignToDeadLetter);
    }

    @Bean({MessageListenerContainerFactory.NAME, "kafkaListenerContainerFactory"})
    @SuppressWarnings("unchecked") // The service defaults configure byte array deserializers for every consumer.
    MessageListenerContainerFactory kafkaListenerContainerFactory(
            ConcurrentKafkaListenerContainerFactoryConfigurer configurer,
            ConsumerFactory<?, ?> consumers,
            BatchHandler.Context context,
            MeterRegistry meters,
            ConsumerDecorators decorators,
            @Qualifier("deliveryFailures") CommonErrorHandler deliveryFailures,
            ListenerSettings settings) {
        var factory = new MessageListenerContainerFactory(context, meters, decorators, settings.concurrency());
        factory.setConcurrentKeys(settings::concurrentKeysOf);
        // Spring Boot sets no error handler if there are two and neither is primary, so failures would be dropped.
        factory.setCommonErrorHandler(deliveryFailures);
        configurer.configure(
                (ConcurrentKafkaListenerContainerFactory<Object, Object>) (Object) factory,
                (ConsumerFactory<Object, Object>) consumers);
        return factory;
    }

    @Bean
    SmartInitializingSingleton subscriptionContainers(
            ObjectProvider<Subscription> declared, MessageListenerContainerFactory factory) {
        return () -> declared.orderedStream()
                .forEach(each -> factory.createContainer(each.consumer(), each.topics(), each.routes(), each::handle));
    }
}
