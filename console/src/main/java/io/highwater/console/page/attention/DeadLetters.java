package io.highwater.console.page.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.Audit;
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

/// The records that services could not handle and that have not been written back.
@Component
final class DeadLetters {
    private static final int MAX_PER_REDRIVE = 100;
    private static final int SHOWN_PER_TOPIC = 3;
    private static final Duration TO_LOOK = Duration.ofSeconds(2);
    private static final Duration TO_ACT = Duration.ofSeconds(20);

    private final Clients clients;
    private final Topics topics;
    private final Audit audit;

    /// @param isIncomplete whether the time did not suffice to read all
    record Waiting(List<Pile> piles, boolean isIncomplete) {
        int total() {
            return piles.stream().mapToInt(Pile::count).sum();
        }
    }

    DeadLetters(Clients clients, Topics topics, Audit audit) {
        this.clients = clients;
        this.topics = topics;
        this.audit = audit;
    }

    Waiting all() {
        return find(DeadLetterTopics.origins(topics.names()), "", SHOWN_PER_TOPIC);
    }

    /// The dry run.
    ///
    /// @param text only letters with it in their type, id, key or cause
    Waiting plan(String origin, String text) {
        return find(existing(origin), text, MAX_PER_REDRIVE);
    }

    /// Writes back the letters of a dry run that still wait, and returns how many. It has the consumer to itself
    /// meanwhile, so a second operator sees its notes.
    int redrive(String origin, Set<String> places, Operator operator, Reason reason) {
        var origins = existing(origin);
        clients.createAuditTopic(DeadLetterTopics.AUDIT);
        var sent = new AtomicInteger();
        try {
            boolean isComplete = visit(origins, TO_ACT, letter -> {
                if (places.contains(letter.place()) && !letter.staysForGood()) {
                    clients.producer(producer -> {
                        letter.writeBack(producer, operator.name(), reason.text());
                        return sent.incrementAndGet();
                    });
                }
                return sent.get() < places.size();
            });
            if (!isComplete) {
                throw ProblemException.unavailable(
                        "The time ran out after %s dead letters. The others still wait.".formatted(sent));
            }
        } finally {
            if (sent.get() > 0) {
                audit.record(operator, "Redrove %s of the dead letters of %s".formatted(sent, origin), reason);
            }
        }
        if (sent.get() == 0) {
            throw ProblemException.conflict(
                    "These dead letters do not wait any more. Another operator may have redriven them.");
        }
        return sent.get();
    }

    private List<String> existing(String origin) {
        return DeadLetterTopics.origins(
                List.of(topics.get(origin + DeadLetterTopics.SUFFIX).name()));
    }

    private Waiting find(List<String> origins, String text, int shown) {
        var piles = new TreeMap<String, Pile>();
        boolean isComplete = visit(origins, TO_LOOK, letter -> {
            if (letter.mentions(text)) {
                piles.computeIfAbsent(letter.origin(), origin -> new Pile(origin, shown))
                        .add(letter);
            }
            return true;
        });
        return new Waiting(List.copyOf(piles.values()), !isComplete);
    }

    private boolean visit(List<String> origins, Duration patience, Predicate<DeadLetter> visitor) {
        return clients.consumer(consumer -> new DeadLetterTopics(consumer, patience).visitWaiting(origins, visitor));
    }
}
