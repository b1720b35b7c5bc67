package io.highwater.saga.internal.execution;

import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import io.highwater.saga.engine.ParticipantProgress;
import io.highwater.saga.engine.SagaState.Sent;
import io.highwater.saga.internal.store.AnswerStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.springframework.transaction.support.TransactionOperations;

/// Shares the participants' progress with all instances. It collects answers in memory and writes a summary now and
/// then, so that a step costs no statement. Every tenant's database gets the summary, because one tenant's commands
/// wait behind another's.
///
/// Thread-safety: any thread.
public final class SlowAnswers implements ParticipantProgress {
    /// How often [#write] should be called.
    public static final Duration INTERVAL = Duration.ofMillis(500);

    /// How long an answer is stored. It is needed until the next timeout of a command behind it.
    public static final Duration KEEP = Duration.ofDays(1);

    private final AnswerStore store;
    private final Map<String, Duration> timeouts;
    private final Tenancy tenancy;
    private final TransactionOperations transactions;
    private final Map<TenantDatabase, Summary> summaries = Collections.synchronizedMap(new WeakHashMap<>());

    /// The answers that one database lacks, or may lack because they are being written.
    private static final class Summary {
        private Map<String, Answer> unwritten = new HashMap<>();
        private Map<String, Answer> taken = Map.of();

        synchronized void add(String topic, Answer answer) {
            unwritten.merge(
                    topic,
                    answer,
                    (earlier, later) -> earlier.sentAt().isBefore(later.sentAt())
                            ? new Answer(earlier.sentAt(), later.answeredAt())
                            : later);
        }

        synchronized Map<String, Answer> take() {
            taken = unwritten;
            unwritten = new HashMap<>();
            return taken;
        }

        synchronized Stream<Answer> of(String topic) {
            return Stream.of(unwritten.get(topic), taken.get(topic)).filter(Objects::nonNull);
        }
    }

    /// @param timeouts the shortest reply timeout of each command topic
    public SlowAnswers(
            AnswerStore store, Map<String, Duration> timeouts, Tenancy tenancy, TransactionOperations transactions) {
        this.store = store;
        this.timeouts = timeouts;
        this.tenancy = tenancy;
        this.transactions = transactions;
    }

    /// Notes an answer unless it is quick. No command can have waited long behind a quick one, so nothing is written
    /// while the participants keep up. A quick answer to a resend shows no queue either: the first record was lost,
    /// and the commands that were lost with it need their own resends.
    void add(Sent answered, Instant now) {
        var half = timeouts.getOrDefault(answered.topic(), Duration.ZERO).dividedBy(2);
        var waited = Duration.between(Objects.requireNonNullElse(answered.resentAt(), answered.at()), now);
        if (waited.compareTo(half) >= 0 || waited.compareTo(SagaInputQueue.USUAL_DELAY) >= 0) {
            tenancy.databases().forEach(it -> summaryOf(it).add(answered.topic(), new Answer(answered.at(), now)));
        }
    }

    /// Writes the answers that have come since the last call, if there are any. Throws if the database is down.
    public void write(TenantDatabase database) {
        var answers = summaryOf(database).take();
        if (!answers.isEmpty()) {
            database.run(() -> transactions.executeWithoutResult(_ -> store.add(answers)));
        }
    }

    @Override
    public Optional<Answer> lastAnswerAhead(String topic, Instant time) {
        var recent = summaryOf(tenancy.awaitDatabase())
                .of(topic)
                .filter(it -> it.answeredAt().isAfter(time) && !it.sentAt().isAfter(time));
        return Stream.concat(recent, store.lastAhead(topic, time).stream())
                .max(Comparator.comparing(Answer::answeredAt));
    }

    private Summary summaryOf(TenantDatabase database) {
        return summaries.computeIfAbsent(database, _ -> new Summary());
    }
}
