package io.highwater.listeners;

import io.highwater.listeners.internal.handle.BatchingReceiver;
import io.highwater.listeners.internal.handle.InboxCheck;
import io.highwater.listeners.internal.handle.ReceiverBatch;
import io.highwater.listeners.internal.poll.TypedListener;
import io.highwater.listeners.internal.position.PassedOffsets;
import io.highwater.listeners.internal.position.PositionTracker;
import io.highwater.listeners.internal.position.TopicIds;
import io.highwater.listeners.internal.queue.TurnHandler;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.springframework.beans.factory.BeanFactory;

/// Passes records to a service's listener in place of its workers, for tests without a broker.
public final class Delivery {
    private final TypedListener listener;
    private final PassedOffsets passed;

    public Delivery(BeanFactory service) {
        listener = service.getBean(MessageListenerContainerFactory.class)
                .waitingForTopics()
                .getFirst()
                .listener();
        passed = service.getBean(PositionTracker.class)
                .passedOffsets(listener.handler().group(), new TopicIds(Map.of()));
    }

    /// Handles each message in its own transaction, and throws the first failure.
    public void deliver(List<ConsumerRecord<byte[], byte[]>> messages) {
        var invoker = listener.invokers().create(new MockConsumer<>("earliest"), 1);
        var handler = listener.handler();
        for (var message : messages) {
            var work = new TurnHandler.Work(List.of(message), 1, 0, false, Set.of());
            handler.handle(
                    work.records(),
                    invoker,
                    new InboxCheck(handler.group(), handler.context(), work, passed, Optional.empty()));
        }
    }

    /// Handles the messages as one turn, and returns those that it leaves.
    public List<ConsumerRecord<byte[], byte[]>> deliverAsBatch(List<ConsumerRecord<byte[], byte[]>> messages) {
        var handler = listener.handler();
        var work = new TurnHandler.Work(messages, 1, 0, false, new HashSet<>());
        var check = new InboxCheck(handler.group(), handler.context(), work, passed, Optional.empty());
        new ReceiverBatch(handler, (BatchingReceiver) listener.code(), check).handle(work);
        return messages.stream().filter(work.left()::contains).toList();
    }
}
