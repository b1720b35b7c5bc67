package io.highwater.saga.internal.execution;

import io.highwater.listeners.internal.handle.CommandWithdrawn;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.internal.transaction.CommitCheck;
import io.highwater.saga.SagaEnded;
import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Decision.Withdrawal;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.store.StoredSaga;
import org.springframework.context.ApplicationEventPublisher;

/// Publishes a stored decision of the engine: its commands to the outbox, the saga's end to the application, and its
/// timeline to the log and the counters.
public final class DecisionPublisher {
    private final Outbox outbox;
    private final ApplicationEventPublisher application;
    private final CommitCheck commitCheck;
    private final Counter counter;
    private final TimelineLogger logger;

    public DecisionPublisher(
            Outbox outbox,
            ApplicationEventPublisher application,
            CommitCheck commitCheck,
            Counter counter,
            TimelineLogger logger) {
        this.outbox = outbox;
        this.application = application;
        this.commitCheck = commitCheck;
        this.counter = counter;
        this.logger = logger;
    }

    /// Counts timeline entries by saga type and kind.
    public interface Counter {
        Counter NONE = (type, what) -> {};

        void count(String type, TimelineEntry.What what);
    }

    void publish(StoredSaga saga, Moved moved) {
        moved.thrown().forEach(cause -> logger.thrown(saga, cause));
        moved.withdrawals().forEach(withdrawal -> withdraw(saga, withdrawal));
        moved.commands().forEach(command -> send(saga, command));
        AfterCommit.run(() -> moved.timeline().forEach(entry -> report(saga, entry)));
        var state = moved.state();
        if (moved.timeline().stream().anyMatch(it -> it.what() == What.COMPLETED || it.what() == What.REJECTED)) {
            application.publishEvent(
                    new SagaEnded(saga.id(), saga.type(), saga.businessKey(), state.outcome(), state.failure()));
            commitCheck.register();
        }
    }

    /// Returns the message of a command, without the attributes that come from its saga.
    public static OutboxMessage messageOf(Command command) {
        return OutboxMessage.of(command.topic(), command.sagaId().toString(), command.message())
                .withId(command.id());
    }

    private void send(StoredSaga saga, Command command) {
        outbox.append(messageOf(command).withSubject(saga.businessKey()).withCorrelationId(saga.businessKey()));
    }

    private void withdraw(StoredSaga saga, Withdrawal withdrawal) {
        outbox.append(new CommandWithdrawn(withdrawal.commandId())
                .toMessage(withdrawal.topic(), saga.id())
                .withCorrelationId(saga.businessKey()));
    }

    private void report(StoredSaga saga, TimelineEntry entry) {
        counter.count(saga.type(), entry.what());
        logger.log(saga, entry);
    }
}
