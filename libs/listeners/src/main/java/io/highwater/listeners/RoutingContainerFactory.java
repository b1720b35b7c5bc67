package io.highwater.listeners;

import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;

/// Passes the listeners that the [TypedListenerDetector] has found to the [MessageListenerContainerFactory]. It has no
/// dependencies, because Spring requests it while creating the listener's bean, which may define beans that the real
/// factory needs. It extends the concurrent factory because Spring's retry topics accept no other.
final class RoutingContainerFactory extends ConcurrentKafkaListenerContainerFactory<Object, Object> {
    static final String NAME = "highwaterRoutingContainerFactory";

    private final ConfigurableListableBeanFactory beans;

    RoutingContainerFactory(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        // Never used, but an application's post-processor may expect a consumer factory in every container factory.
        setConsumerFactory(new DefaultKafkaConsumerFactory<>(Map.of()));
    }

    @Override
    @SuppressWarnings("unchecked") // The registry accepts containers of any key and value types.
    public ConcurrentMessageListenerContainer<Object, Object> createListenerContainer(KafkaListenerEndpoint endpoint) {
        return (ConcurrentMessageListenerContainer<Object, Object>)
                beans.getBean(MessageListenerContainerFactory.NAME, KafkaListenerContainerFactory.class)
                        .createListenerContainer(endpoint);
    }
}
