package io.highwater.listeners;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.Receiver;
import java.util.Set;
import java.util.function.Consumer;

/// A receiver for one message type from one topic.
record NoteReceiver(String group, String topic, Class<?> type, Consumer<Object> handler) implements Receiver {
    @Override
    public Set<String> topics() {
        return Set.of(topic);
    }

    @Override
    public Set<Class<?>> messages() {
        return Set.of(type);
    }

    @Override
    public void handle(Object message, Envelope envelope) {
        handler.accept(message);
    }
}
