package io.highwater.saga.internal.deadline;

import io.highwater.outbox.internal.tenant.TenantDatabase;
import io.highwater.saga.engine.SagaState.Sent;
import io.highwater.saga.internal.execution.SlowAnswers;
import io.highwater.saga.internal.store.QueuedSagas;
import io.highwater.saga.store.StoredSaga;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.transaction.support.TransactionOperations;

/// Hides sagas from scans while their commands wait behind others, and wakes them when the participant has fallen
/// silent or passed them. Otherwise each saga of a queue would wake at each timeout, and a long queue would take time
/// with the square of its length. It decides nothing: a saga that wakes asks for the participant's progress itself.
///
/// Thread-safety: any thread.
public final class QueueMonitor {
    private static final int SAGAS_PER_TRANSACTION = 1_000;

    /// A saga wakes after this time in any case, so that it never depends on this class alone.
    private static final Duration MAX_HIDDEN = Duration.ofHours(1);

    private final QueuedSagas queued;
    private final SlowAnswers answers;
    private final Map<String, Duration> timeouts;
    private final TransactionOperations transactions;

    /// @param timeouts the shortest reply timeout of each command topic
    public QueueMonitor(
            QueuedSagas queued,
            SlowAnswers answers,
            Map<String, Duration> timeouts,
            TransactionOperations transactions) {
        this.queued = queued;
        this.answers = answers;
        this.timeouts = timeouts;
        this.transactions = transactions;
    }

    /// Hides a saga that the caller has locked and just stored, until the first of its timers that no queue holds.
    ///
    /// @param strictDeadline empty unless the saga has a deadline that runs in a queue
    void hideIfQueued(StoredSaga saga, Optional<Instant> strictDeadline, Instant now) {
        var commands = new ArrayList<Sent>();
        var timers = new ArrayList<>(List.of(now.plus(MAX_HIDDEN)));
        strictDeadline.ifPresent(timers::add);
        for (var awaited : saga.state().awaiting()) {
            saga.state()
                    .sent(awaited)
                    .filter(sent -> awaited.dueAt() != null && isMovingUp(sent, now))
                    .ifPresentOrElse(
                            commands::add,
                            () -> Optional.ofNullable(awaited.dueAt()).ifPresent(timers::add));
        }
        if (!commands.isEmpty()) {
            queued.hide(saga.id(), commands, Collections.min(timers));
        }
    }

    private boolean isMovingUp(Sent command, Instant now) {
        var ahead = command.ahead();
        return ahead != null && ahead.answeredAt().isAfter(recentSince(command.topic(), now));
    }

    private Instant recentSince(String topic, Instant now) {
        return now.minus(timeouts.getOrDefault(topic, Duration.ZERO));
    }

    /// Wakes the hidden sagas of a database whose commands no longer move up. Throws if the database is down.
    ///
    /// @return describes the queues in which sagas were hidden
    public List<String> wakePassed(TenantDatabase database, Instant now) {
        answers.write(database);
        var topics = database.call(() -> queued.topicsAmong(timeouts.keySet()));
        topics.forEach(topic -> database.run(() -> wakePassed(topic, now)));
        return topics.stream()
                .map("the participant of %s to work off its queue"::formatted)
                .toList();
    }

    private void wakePassed(String topic, Instant now) {
        int count;
        do {
            count = transactions.execute(
                    _ -> queued.wakePassed(topic, recentSince(topic, now), now, SAGAS_PER_TRANSACTION));
        } while (count == SAGAS_PER_TRANSACTION);
    }
}
