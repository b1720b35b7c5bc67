package io.highwater.saga.internal.messaging;

import io.highwater.listeners.internal.handle.BatchingReceiver;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.internal.registry.MessageTypeRegistry;
import io.highwater.saga.internal.store.ParkedInput;
import io.highwater.saga.internal.store.ParkedInput.Address;
import io.highwater.saga.internal.store.ParkedInput.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The single message listener of all sagas. It routes the messages that this instance's definitions read, and parks
/// those that only other instances read.
public final class SagaMessageListener implements BatchingReceiver {
    private final String group;
    private final MessageTypeRegistry messageTypes;
    private final SagaMessageRouter router;
    private final ReplyBatches batches;
    private final PeerRoutes peerRoutes;
    private final SagaInputQueue inputQueue;
    private final Inbox inbox;

    public SagaMessageListener(
            String group,
            MessageTypeRegistry messageTypes,
            SagaMessageRouter router,
            ReplyBatches batches,
            PeerRoutes peerRoutes,
            SagaInputQueue inputQueue,
            Inbox inbox) {
        this.group = group;
        this.messageTypes = messageTypes;
        this.router = router;
        this.batches = batches;
        this.peerRoutes = peerRoutes;
        this.inputQueue = inputQueue;
        this.inbox = inbox;
    }

    @Override
    public String group() {
        return group;
    }

    @Override
    public Set<String> topics() {
        return messageTypes.topics();
    }

    @Override
    public Set<Class<?>> messages() {
        var messages = new HashSet<Class<?>>(Set.of(Envelope.class));
        messageTypes
                .routes()
                .forEach(route -> messageTypes.classOf(route.messageType()).ifPresent(messages::add));
        return messages;
    }

    @Override
    public boolean mayShare(Message message) {
        return batches.mayShare(message);
    }

    @Override
    public Batch begin(List<Message> messages) {
        return batches.begin(messages);
    }

    @Override
    public void handle(Object message, Envelope envelope) {
        if (message instanceof Envelope) {
            handleUnknown(envelope);
            return;
        }
        var reached =
                router.route(new SagaMessageRouter.Received(message, envelope, SagaInputQueue.LATEST, type -> true));
        peerRoutes.knownReadersOf(envelope).stream()
                .filter(type -> !reached.contains(type))
                .forEach(type -> park(envelope, type));
    }

    private void handleUnknown(Envelope envelope) {
        var readers = peerRoutes.currentReadersOf(envelope);
        if (readers.isEmpty() && messageTypes.readsSomeVersionOf(envelope.type())) {
            throw new UndecodableMessageException(
                    "%s has a major version that is not known here".formatted(envelope.type()));
        }
        if (!readers.isEmpty()
                && !inbox.acceptAll(group, List.of(Inbox.Identity.of(envelope))).isEmpty()) {
            readers.forEach(type -> park(envelope, type));
        }
    }

    private void park(Envelope envelope, String sagaType) {
        inputQueue.park(new ParkedInput(Kind.UNREAD, Address.of(sagaType, ""), envelope));
    }
}
