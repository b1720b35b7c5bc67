package io.highwater.console.deadletter;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.kafka.Clients;
import io.highwater.console.kafka.Topics;
import io.highwater.console.reading.ProblemException;
import io.highwater.kafka.redrive.DeadLetter;
import io.highwater.kafka.redrive.DeadLetterTopics;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/// Lists, redrives and discards the pending dead letters, which are records that services could not handle.
@Component
public final class DeadLetters {
    private static final int MAX_PER_REDRIVE = 100;
    private static final int SHOWN_PER_TOPIC = 3;
    private static final Duration TO_LOOK = Duration.ofSeconds(2);
    private static final Duration TO_ACT = Duration.ofSeconds(20);

    private final Clients clients;
    private final Topics topics;
    private final AuditLog audit;

    /// @param isIncomplete whether the scan timed out
    public record Waiting(List<TopicDeadLetters> piles, boolean isIncomplete) {
        public int total() {
            return piles.stream().mapToInt(TopicDeadLetters::count).sum();
        }
    }

    DeadLetters(Clients clients, Topics topics, AuditLog audit) {
        this.clients = clients;
        this.topics = topics;
        this.audit = audit;
    }

    public Waiting all() {
        return find(DeadLetterTopics.origins(topics.names()), "", DeadLetterAction.REDRIVE, SHOWN_PER_TOPIC);
    }

    /// Returns the dead letters that the action would affect, as a dry run.
    ///
    /// @param text a filter on the type, id, key or cause
    public Waiting plan(String origin, String text, DeadLetterAction fate) {
        return find(existing(origin), text, fate, MAX_PER_REDRIVE);
    }

    /// Redrives or discards those dead letters of a dry run that are still pending, and returns their number.
    public int settle(String origin, Set<String> places, DeadLetterAction fate, Operator operator, Reason reason) {
        String action = "%s %s of the dead letters of %s".formatted(fate.label(), places.size(), origin);
        return audit.call(operator, action, reason, () -> settleAll(existing(origin), places, fate, operator, reason));
    }

    /// Holds the consumer's lock throughout, so a concurrent operator sees the resulting audit records.
    private int settleAll(
            List<String> origins, Set<String> places, DeadLetterAction fate, Operator operator, Reason reason) {
        clients.createAuditTopic(DeadLetterTopics.AUDIT);
        var done = new AtomicInteger();
        boolean isComplete = visit(origins, TO_ACT, letter -> {
            if (places.contains(letter.place()) && fate.isOpenTo(letter)) {
                settleOne(letter, fate, operator, reason);
                done.incrementAndGet();
            }
            return done.get() < places.size();
        });
        if (!isComplete) {
            throw ProblemException.unavailable(
                    "The time ran out after %s dead letters. The others still wait.".formatted(done));
        }
        if (done.get() == 0) {
            throw ProblemException.conflict(
                    "These dead letters do not wait any more. Another operator may have redriven or discarded them.");
        }
        return done.get();
    }

    private void settleOne(DeadLetter letter, DeadLetterAction fate, Operator operator, Reason reason) {
        try {
            clients.producer(producer -> {
                switch (fate) {
                    case REDRIVE -> letter.writeBack(producer, operator.name(), reason.text());
                    case DISCARD -> letter.discard(producer, operator.name(), reason.text());
                }
                return letter;
            });
        } catch (ProblemException e) {
            // An unacknowledged record may still have been written.
            throw e.status().is4xxClientError() ? e : ProblemException.unknownResult(String.valueOf(e.getMessage()));
        }
    }

    private List<String> existing(String origin) {
        return DeadLetterTopics.origins(
                List.of(topics.get(origin + DeadLetterTopics.SUFFIX).name()));
    }

    private Waiting find(List<String> origins, String text, DeadLetterAction fate, int shown) {
        var piles = new TreeMap<String, TopicDeadLetters>();
        boolean isComplete = visit(origins, TO_LOOK, letter -> {
            if (letter.mentions(text)) {
                piles.computeIfAbsent(letter.origin(), origin -> new TopicDeadLetters(origin, fate, shown))
                        .add(letter);
            }
            return true;
        });
        return new Waiting(List.copyOf(piles.values()), !isComplete);
    }

    private boolean visit(List<String> origins, Duration timeout, Predicate<DeadLetter> visitor) {
        return clients.consumer(consumer -> new DeadLetterTopics(consumer, timeout).visitWaiting(origins, visitor));
    }
}
