package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.batch.BatchListener;
import io.highwater.outbox.consume.internal.batch.Delivery;
import io.highwater.outbox.consume.internal.batch.HandlerConsumer;
import io.highwater.outbox.consume.internal.batch.Invoker;
import io.highwater.outbox.consume.internal.endpoint.ListenerDeclaration;
import io.highwater.outbox.consume.internal.endpoint.ListenerMethod;
import io.highwater.outbox.consume.internal.transaction.HandlerTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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

/// The message listener in the container of a typed `@KafkaListener`. It receives batches of bytes, and calls the
/// methods through spring-kafka's adapter for the endpoint, inside the transactions of a [BatchListener].
///
/// Thread-safety: any thread.
public final class TypedListenerAdapter extends AbstractDelegatingMessageListenerAdapter<Object>
        implements BatchAcknowledgingConsumerAwareMessageListener<byte[], byte[]> {
    private static final Logger LOG = LoggerFactory.getLogger(TypedListenerAdapter.class);

    private final ListenerDeclaration declaration;
    private final Map<ListenerMethod, HandlerTransaction> transactions;
    private final BatchListener batches;
    private final ListenerHooks hooks;
    private final Map<Class<?>, Signature> signatures = new ConcurrentHashMap<>();
    private final boolean takesLists;
    private final boolean hasEffectsOutsideTransaction;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /// @param adapter the message listener that the endpoint has set up after [#prepare]
    public TypedListenerAdapter(
            Object adapter,
            ListenerDeclaration declaration,
            Map<ListenerMethod, HandlerTransaction> transactions,
            BatchListener batches,
            ListenerHooks hooks) {
        super(withoutFilter(adapter));
        this.declaration = declaration;
        this.transactions = transactions;
        this.batches = batches;
        this.hooks = hooks;
        this.takesLists = declaration.any(ListenerMethod::takesList);
        this.hasEffectsOutsideTransaction = declaration.any(
                method -> method.returnsAsyncResult() || method.replies() || method.takes(Acknowledgment.class));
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

    @Override
    public void onMessage(
            List<ConsumerRecord<byte[], byte[]>> records,
            @Nullable Acknowledgment acknowledgment,
            @Nullable Consumer<?, ?> consumer) {
        batches.onMessages(records, Objects.requireNonNull(consumer), invokerFor(consumer));
    }

    /// Creates an invoker. Must be called on the thread that calls the listener methods.
    public Invoker invokerFor(Consumer<?, ?> consumer) {
        return new MethodInvoker(this, new HandlerConsumer(consumer), null);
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
        return !hasEffectsOutsideTransaction && hooks.interception().isEmpty();
    }

    Signature signatureOf(Delivery delivery) {
        return signatures.computeIfAbsent(delivery.payload().getClass(), type -> {
            var method = declaration.methodFor(delivery.payload());
            return Signature.of(method, Objects.requireNonNull(transactions.get(method)));
        });
    }

    /// @param deliveries exactly one, unless the method accepts lists
    /// @param earlierFailure if not null, the error handler is called with it instead of the method
    void call(List<Delivery> deliveries, Consumer<Object, Object> consumer, @Nullable Exception earlierFailure) {
        var signature = signatureOf(deliveries.getFirst());
        var records = new ArrayList<ConsumerRecord<Object, Object>>();
        deliveries.forEach(delivery -> records.add(signature.format().apply(delivery.unwrapped(), delivery.payload())));
        var invocation = new Invocation(signature, deliveries, earlierFailure);
        try {
            callDelegate(records, invocation, consumer);
        } catch (ListenerExecutionFailedException e) {
            signature.transaction().logIgnored(invocation.committedFailureIn(e).orElseThrow(() -> e));
        }
        invocation.end();
        if (invocation.lacksAcknowledgment() && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "The typed listener {} has returned without acknowledge(), which counts as success. To have a message redelivered, throw or call nack().",
                    signature.method());
        }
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
