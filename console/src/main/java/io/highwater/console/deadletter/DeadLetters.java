package io.highwater.console.deadletter;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.kafka.Clients;
import io.highwater.console.kafka.Topics;
import io.highwater.console.reading.ProblemException;
import io.highwater.kafka.deadletter.DeadLetterId;
import io.highwater.kafka.deadletter.DeadLetterOperations;
import io.highwater.kafka.deadletter.DeadLetterPurge;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.deadletter.Ledger;
import io.highwater.kafka.deadletter.Plan;
import io.highwater.kafka.deadletter.RedriveResult;
import io.highwater.kafka.deadletter.Selection;
import io.highwater.kafka.internal.Scan;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Lists, redrives, discards and purges dead letters, which are records that services could not handle.
@Component
@EnableScheduling
public final class DeadLetters {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);
    private static final int MAX_PER_ACTION = 100;
    private static final int SHOWN_PER_TOPIC = 3;
    private static final Duration TO_LOOK = Duration.ofSeconds(2);
    private static final Duration TO_ACT = Duration.ofSeconds(20);

    private final Clients clients;
    private final Topics topics;
    private final AuditLog audit;

    /// Guarded by the lock of the console's consumer.
    private final Map<String, Ledger> ledgers = new HashMap<>();

    public record Waiting(List<TopicDeadLetters> piles, boolean isIncomplete) {
        public int total() {
            return piles.stream().mapToInt(TopicDeadLetters::count).sum();
        }
    }

    /// An operator's selection, as the form has it.
    ///
    /// @param topic the topic that the service reads, or another program's dead letter topic
    public record Choice(String topic, String group, String text, DeadLetterAction fate) {}

    /// How many of a redrive's dead letters have one outcome.
    public record Progress(String outcome, long count) {}

    DeadLetters(Clients clients, Topics topics, AuditLog audit) {
        this.clients = clients;
        this.topics = topics;
        this.audit = audit;
    }

    public Waiting all() {
        var names = DeadLetterTopics.among(topics.names());
        return with(TO_LOOK, operations -> {
            var piles = withRecords(operations, names).stream()
                    .map(topic -> TopicDeadLetters.read(operations, operations.list(topic, "", ""), SHOWN_PER_TOPIC, 1))
                    .toList();
            return new Waiting(
                    piles.stream().filter(pile -> pile.count() > 0).toList(),
                    piles.stream().anyMatch(TopicDeadLetters::isIncomplete));
        });
    }

    private static List<String> withRecords(DeadLetterOperations operations, List<String> names) {
        return operations.scan().wholeOf(names).entrySet().stream()
                .filter(partition -> !partition.getValue().isEmpty())
                .map(partition -> partition.getKey().topic())
                .distinct()
                .sorted()
                .toList();
    }

    /// Makes a dry run.
    ///
    /// @param page the page of the dead letters that it leaves out
    public TopicDeadLetters plan(Choice choice, int page) {
        var selection = selectionOf(choice);
        return with(
                TO_ACT,
                operations -> TopicDeadLetters.read(operations, operations.plan(selection), MAX_PER_ACTION, page));
    }

    /// Redrives or discards those dead letters of a dry run that have not changed since, and returns their ids.
    public List<String> settle(Choice choice, Set<String> versions, Submission form, Reason reason) {
        String action =
                "%s %s of the dead letters of %s".formatted(choice.fate().label(), versions.size(), choice.topic());
        return audit.call(form, action, reason, () -> {
            var selection = selectionOf(choice);
            return with(TO_ACT, operations -> {
                var plan = operations.plan(selection).only(item -> item.isTaken() && versions.contains(item.version()));
                if (plan.items().isEmpty()) {
                    throw ProblemException.conflict(
                            "These dead letters do not wait any more as the dry run showed them."
                                    + " Another operator may have been faster. Nothing was done.");
                }
                carryOut(operations, plan, form.operator(), reason);
                return plan.items().stream().map(item -> item.id().toString()).toList();
            });
        });
    }

    private void carryOut(DeadLetterOperations operations, Plan plan, Operator operator, Reason reason) {
        try {
            clients.producer(producer -> {
                operations.carryOut(plan, producer, operator.name(), reason.text(), Duration.ZERO);
                return plan;
            });
        } catch (ProblemException e) {
            // An unacknowledged note may still have been written.
            throw e.status().is4xxClientError() ? e : ProblemException.unknownResult(String.valueOf(e.getMessage()));
        }
    }

    /// Counts the outcomes of a redrive so far.
    public List<Progress> progressOf(String name, List<String> ids) {
        var topic = existing(name);
        return with(TO_LOOK, operations -> {
            var ledger = operations.ledgerOf(topic);
            var counts = ids.stream()
                    .flatMap(id -> DeadLetterId.parse(id).stream())
                    .map(id -> ledger.resultOf(id).map(RedriveResult::describe).orElse("not finished"))
                    .collect(Collectors.groupingBy(outcome -> outcome, TreeMap::new, Collectors.counting()));
            return counts.entrySet().stream()
                    .map(each -> new Progress(each.getKey(), each.getValue()))
                    .toList();
        });
    }

    /// Listeners purge their own topics, but other programs do not, and neither does a service that was removed.
    @Scheduled(initialDelay = 10, fixedDelay = 60, timeUnit = TimeUnit.MINUTES)
    void purge() {
        try {
            var names = DeadLetterTopics.among(topics.names());
            with(TO_LOOK, operations -> withRecords(operations, names)).forEach(this::purge);
        } catch (ProblemException e) {
            LOG.info("the purge of dead letters waits for the next hour: {}", e.getMessage());
        }
    }

    private void purge(String topic) {
        try {
            with(
                    TO_ACT,
                    operations -> clients.producer(producer -> new DeadLetterPurge(
                                    operations.scan(), operations.admin(), producer, InstantSource.system())
                            .run(topic, operations.ledgerOf(topic))));
        } catch (ProblemException e) {
            LOG.warn("cannot delete the redriven and discarded dead letters of {}: {}", topic, e.getMessage());
        }
    }

    private Selection selectionOf(Choice choice) {
        return new Selection(choice.fate().action(), existing(choice.topic()), choice.group(), choice.text());
    }

    private String existing(String name) {
        return DeadLetterTopics.find(name, topics.names())
                .orElseThrow(() -> ProblemException.missing("There is no such topic with dead letters."));
    }

    private <T> T with(Duration patience, Function<DeadLetterOperations, T> work) {
        return clients.consumer(consumer -> clients.admin(
                admin -> work.apply(new DeadLetterOperations(new Scan(consumer, patience), admin, ledgers))));
    }
}
