package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.internal.message.EnvelopeReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Keeps withdrawn commands of sagas from the handlers, and has repeated ones answered.
///
/// A withdrawal lies behind its command, so a participant that was down would execute the command first.
/// Withdrawals are therefore noted as soon as they are fetched, and stored when it is their turn.
///
/// Thread-safety: any thread.
public final class SagaCommands {
    private final Inbox inbox;
    private final TenantScope tenants;
    private final Supplier<Participant> participant;
    private final Set<Command> withdrawnAhead = ConcurrentHashMap.newKeySet();

    private record Command(String group, String tenant, String id) {}

    public SagaCommands(Inbox inbox, Supplier<Participant> participant, TenantScope tenants) {
        this.tenants = tenants;
        this.inbox = inbox;
        this.participant = participant;
    }

    /// Returns the id of the command that a record withdraws, or empty if it is no [CommandWithdrawn].
    static Optional<String> withdrawnBy(ConsumerRecord<?, ?> record) {
        return EnvelopeReader.header(record, "ce_type")
                .filter(CommandWithdrawn.TYPE::equals)
                .flatMap(_ -> EnvelopeReader.header(record, "ce_subject"));
    }

    /// Must be called for the records of a poll before any of them is handled.
    public void fetched(String group, ConsumerRecord<?, ?> record) {
        withdrawnBy(record).ifPresent(id -> withdrawnAhead.add(new Command(group, tenants.tenantOf(record), id)));
    }

    boolean isWithdrawnAhead(String group, Delivery delivery) {
        return withdrawnAhead.contains(new Command(
                group, tenants.tenantOf(delivery.record()), delivery.envelope().id()));
    }

    /// Stores a withdrawal in the current transaction. The inbox then takes the command for a duplicate.
    void withdraw(String group, ConsumerRecord<byte[], byte[]> withdrawal, String commandId) {
        inbox.accept(group, List.of(commandId));
        participant.get().withdrawn(EnvelopeReader.read(withdrawal));
        AfterCommit.run(() -> withdrawnAhead.remove(new Command(group, tenants.tenantOf(withdrawal), commandId)));
    }

    void repeated(Envelope message) {
        participant.get().repeated(message);
    }
}
