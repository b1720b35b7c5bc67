package io.highwater.outbox.consume;

import static org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor.DEFAULT_KAFKA_LISTENER_CONTAINER_FACTORY_BEAN_NAME;

import io.highwater.outbox.consume.internal.endpoint.ApplicationConverters;
import io.highwater.outbox.consume.internal.endpoint.ListenerDeclaration;
import io.highwater.outbox.consume.internal.endpoint.ListenerMethod;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;

/// Chooses the container factory for a listener that the [TypedListenerDetector] has found. This factory has no
/// dependencies, because Spring requests it while creating the listener's bean, which may define beans that the real
/// factories need. It extends the concurrent factory because Spring's retry topics accept no other.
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
        var listener = ListenerDeclaration.of((MethodKafkaListenerEndpoint<?, ?>) endpoint, beans);
        return (ConcurrentMessageListenerContainer<Object, Object>)
                factoryOf(listener).createListenerContainer(endpoint);
    }

    private KafkaListenerContainerFactory<?> factoryOf(ListenerDeclaration listener) {
        var typed = factory(MessageListenerContainerFactory.NAME);
        if (listener.any(ListenerMethod::isAlwaysTyped)) {
            return typed;
        }
        var usual = factory(DEFAULT_KAFKA_LISTENER_CONTAINER_FACTORY_BEAN_NAME);
        return usual.equals(typed) || new ApplicationConverters(beans).leaveToLibrary(listener, usual) ? typed : usual;
    }

    private KafkaListenerContainerFactory<?> factory(String name) {
        return beans.getBean(name, KafkaListenerContainerFactory.class);
    }
}
