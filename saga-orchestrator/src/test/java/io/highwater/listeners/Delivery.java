package io.highwater.listeners;

import io.highwater.listeners.internal.poll.TypedListener;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.springframework.beans.factory.BeanFactory;

/// Passes records to a service's listener in place of its workers, for tests without a broker.
public final class Delivery {
    private final TypedListener listener;

    public Delivery(BeanFactory service) {
        listener = service.getBean(MessageListenerContainerFactory.class)
                .waitingForTopics()
                .getFirst()
                .listener();
    }

    /// Handles each message in its own transaction, and throws the first failure.
    public void deliver(List<ConsumerRecord<byte[], byte[]>> messages) {
        var invoker = listener.invokers().create(new MockConsumer<>("earliest"), 1);
        messages.forEach(message -> listener.handler().handle(List.of(message), invoker));
    }
}
