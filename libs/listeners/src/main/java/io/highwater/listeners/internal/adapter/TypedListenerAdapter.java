package io.highwater.listeners.internal.adapter;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.endpoint.ListenerDeclaration;
import io.highwater.listeners.internal.endpoint.ListenerMethod;
import io.highwater.listeners.internal.handle.Invoker;
import io.highwater.listeners.internal.transaction.HandlerTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.listener.BatchAcknowledgingConsumerAwareMessageListener;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.listener.adapter.AbstractDelegatingMessageListenerAdapter;
import org.springframework.kafka.listener.adapter.BatchMessagingMessageListenerAdapter;
import org.springframework.kafka.listener.adapter.MessagingMessageListenerAdapter;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.converter.BatchMessagingMessageConverter;
import org.springframework.kafka.support.converter.MessagingMessageConverter;
import org.springframework.messaging.handler.annotation.support.MessageHandlerMethodFactory;

/// The message listener in the container of a typed `@KafkaListener`. The workers call its methods through
/// spring-kafka's adapter for the endpoint, inside their transactions. The container only passes it the seek callbacks.
///
/// Thread-safety: any thread.
public final class TypedListenerAdapter extends AbstractDelegatingMessageListenerAdapter<Object>
        implements BatchAcknowledgingConsumerAwareMessageListener<byte[], byte[]>, Invoker.Factory {
    private final ListenerDeclaration declaration;
    private final Map<ListenerMethod, HandlerTransaction> transactions;
    private final ListenerHooks hooks;
    private final Map<Class<?>, Signature> signatures = new ConcurrentHashMap<>();
    private final boolean takesLists;
    private final boolean hasEffectsOutsideTransaction;
    private final Map<Thread, ConsumerSeekCallback> seekCallbacks = new ConcurrentHashMap<>();

    /// @param adapter the message listener that the endpoint has set up after [#prepare]
    public TypedListenerAdapter(
            Object adapter,
            ListenerDeclaration declaration,
            Map<ListenerMethod, HandlerTransaction> transactions,
            ListenerHooks hooks) {
        super(withoutFilter(adapter));
        this.declaration = declaration;
        this.transactions = transactions;
        this.hooks = hooks;
        this.takesLists = declaration.any(ListenerMethod::takesList);
        this.hasEffectsOutsideTransaction =
                declaration.any(method -> method.returnsAsyncResult() || method.takes(Acknowledgment.class));
        ((MessagingMessageListenerAdapter<?, ?>) delegate).setObservationRegistry(new EmptyObservationRegistry());
        // The payloads are decoded already, whatever converters the factory has.
        if (delegate instanceof BatchMessagingMessageListenerAdapter<?, ?> lists) {
            lists.setBatchMessageConverter(new BatchMessagingMessageConverter(null));
            lists.setMessageConverter(new MessagingMessageConverter());
        } else {
            ((MessagingMessageListenerAdapter<?, ?>) delegate).setMessageConverter(new InvocationConverter());
        }
    }

    /// Configures the endpoint. Must be called before the endpoint sets up its container.
    ///
    /// @param usual the application's handler method factory
    public static void prepare(
            MethodKafkaListenerEndpoint<?, ?> endpoint,
            ListenerDeclaration declaration,
            MessageHandlerMethodFactory usual) {
        var mayHaveErrorHandler = declaration.sets(KafkaListener::errorHandler) || !declaration.isComplete();
        endpoint.setMessageHandlerMethodFactory(new InvocationMethodFactory(usual, mayHaveErrorHandler));
        endpoint.setBatchListener(declaration.any(ListenerMethod::takesList));
    }

    /// Removes spring-kafka's filtering adapter, because [ListenerHooks] applies the filter before the transaction.
    private static Object withoutFilter(Object adapter) {
        return adapter instanceof DelegatingMessageListener<?> filter ? filter.getDelegate() : adapter;
    }

    /// Does nothing, because the consumer has queued the records for its workers.
    @Override
    public void onMessage(
            List<ConsumerRecord<byte[], byte[]>> records,
            @Nullable Acknowledgment acknowledgment,
            @Nullable Consumer<?, ?> consumer) {}

    @Override
    @SuppressWarnings("unchecked") // The application's code must not poll, so it gets no record from the consumer.
    public Invoker create(Consumer<?, ?> consumer, int attempt) {
        return new MethodInvoker(this, (Consumer<Object, Object>) consumer, attempt, null);
    }

    @Override
    public boolean holdsConnections() {
        return transactions.values().stream().anyMatch(HandlerTransaction::enclosesHandler);
    }

    @Override
    public void registerSeekCallback(ConsumerSeekCallback callback) {
        seekCallbacks.put(Thread.currentThread(), callback);
        super.registerSeekCallback(callback);
    }

    /// Registers the consumer's seek callback for its workers too, as a listener may keep it in a `ThreadLocal`.
    @Override
    public Runnable workerSetup() {
        var callback = Optional.ofNullable(seekCallbacks.remove(Thread.currentThread()));
        return () -> callback.ifPresent(super::registerSeekCallback);
    }

    /// Returns false, as results are awaited. Otherwise the container would pause for each acknowledgment.
    @Override
    public boolean isAsyncReplies() {
        return false;
    }

    ListenerHooks hooks() {
        return hooks;
    }

    boolean takesLists() {
        return takesLists;
    }

    /// Whether messages can share a transaction. An interceptor may bind a tenant or user to the thread, which the
    /// commit still needs.
    boolean allowsBatches() {
        return !hasEffectsOutsideTransaction && !hooks.interceptsRecords();
    }

    Signature signatureOf(Delivery delivery) {
        return signatures.computeIfAbsent(delivery.payload().getClass(), type -> {
            var method = declaration.methodFor(delivery.payload());
            return Signature.of(method, Objects.requireNonNull(transactions.get(method)));
        });
    }

    /// @param deliveries exactly one, unless the method accepts lists
    /// @param earlierFailure if not null, the error handler is called with it instead of the method
    void call(
            List<Delivery> deliveries,
            Consumer<Object, Object> consumer,
            int attempt,
            @Nullable Exception earlierFailure) {
        var signature = signatureOf(deliveries.getFirst());
        var records = new ArrayList<ConsumerRecord<Object, Object>>();
        deliveries.forEach(delivery -> records.add(signature.format().apply(delivery.unwrapped(), delivery.payload())));
        var invocation = new Invocation(signature, deliveries, attempt, earlierFailure);
        try {
            callDelegate(records, invocation, consumer);
        } catch (ListenerExecutionFailedException e) {
            signature.transaction().logIgnored(invocation.committedFailureIn(e).orElseThrow(() -> e));
        }
        invocation.end();
    }

    @SuppressWarnings("unchecked")
    private void callDelegate(
            List<ConsumerRecord<Object, Object>> records, Invocation invocation, Consumer<Object, Object> consumer) {
        if (!takesLists) {
            ((MessageListener<Object, Object>) delegate).onMessage(records.getFirst(), invocation, consumer);
        } else if (((BatchMessageListener<?, ?>) delegate).wantsPollResult()) {
            ((BatchMessageListener<Object, Object>) delegate)
                    .onMessage(RecordView.batchOf(records), invocation, consumer);
        } else {
            ((BatchMessageListener<Object, Object>) delegate).onMessage(records, invocation, consumer);
        }
    }
}
