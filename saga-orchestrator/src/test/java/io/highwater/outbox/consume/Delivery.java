package io.highwater.outbox.consume;

import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.kafka.listener.BatchMessageListener;

/// Passes records to a service's listener in place of its container, for tests without a broker.
public final class Delivery {
    private final BatchMessageListener<byte[], byte[]> listener;

    @SuppressWarnings("unchecked")
    public Delivery(BeanFactory service) {
        var containers = service.getBean(MessageListenerContainerFactory.class).waitingForTopics();
        listener = (BatchMessageListener<byte[], byte[]>) Objects.requireNonNull(
                containers.getFirst().getContainerProperties().getMessageListener());
    }

    public void deliver(List<ConsumerRecord<byte[], byte[]>> messages) {
        listener.onMessage(messages, new MockConsumer<>("earliest"));
    }
}
