package io.highwater.runner.redrive;

import io.highwater.kafka.deadletter.DeadLetterOperations;
import io.highwater.kafka.deadletter.DeadLetterPurge;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.deadletter.Ledger;
import io.highwater.kafka.deadletter.Plan;
import io.highwater.kafka.deadletter.RedriveResult;
import io.highwater.kafka.deadletter.Selection;
import io.highwater.kafka.internal.Scan;
import io.highwater.runner.PlatformException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Runs the [DeadLetterOperations] for a command, and prints what they find and do.
public final class DeadLetterTool implements AutoCloseable {

    private static final Duration SCAN_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration RESULT_CHECK = Duration.ofMillis(200);

    private final Map<String, Object> cluster;
    private final PrintStream out;
    private final Duration patience;
    private final Admin admin;
    private final Consumer<byte[], byte[]> consumer;
    private final Scan scan;
    private final DeadLetterOperations operations;

    /// @param cluster the Kafka client properties
    /// @param patience how long a redrive waits for the next result
    public DeadLetterTool(Map<String, Object> cluster, PrintStream out, Duration patience) {
        this.cluster = Map.copyOf(cluster);
        this.out = out;
        this.patience = patience;
        this.admin = Admin.create(cluster);
        this.consumer =
                new KafkaConsumer<>(with(Scan.SETTINGS), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.scan = new Scan(consumer, SCAN_TIMEOUT);
        this.operations = new DeadLetterOperations(scan, admin, new HashMap<>());
    }

    /// The options of a redrive or discard.
    ///
    /// @param token what a dry run has printed, to act on exactly its dead letters; empty for those that match now
    /// @param pause the time between two dead letters
    public record Options(boolean isDryRun, String token, String reason, Duration pause) {}

    /// Prints the waiting dead letters.
    ///
    /// @param name the topic that was read, or a dead letter topic; empty for all
    public void list(String name, String group, String text) throws InterruptedException, ExecutionException {
        var count = 0;
        for (var topic : name.isEmpty() ? DeadLetterTopics.among(topics()) : List.of(find(name))) {
            var plan = operations.list(topic, group, text);
            print(plan);
            count += plan.items().size();
        }
        out.printf("%s dead letters wait%n", count);
    }

    /// Returns the dead letter topic that the operator means.
    public String find(String name) throws InterruptedException, ExecutionException {
        var topics = topics();
        return DeadLetterTopics.find(name, topics)
                .orElseThrow(() -> new PlatformException("'%s' has no dead letters; topics that can have some: %s"
                        .formatted(
                                name,
                                DeadLetterTopics.among(topics).stream()
                                        .map(DeadLetterTopics::originOf)
                                        .collect(Collectors.joining(", ")))));
    }

    private Set<String> topics() throws InterruptedException, ExecutionException {
        return admin.listTopics().names().get();
    }

    /// Returns false if a selected dead letter was left out, or has failed again.
    public boolean run(Selection selection, Options options) throws InterruptedException, ExecutionException {
        var plan = planOf(selection, options.token());
        var isDiscard = selection.action() == Selection.Action.DISCARD;
        print(plan);
        var isWhole = printLeftOut(plan) && plan.isComplete();
        if (options.isDryRun()) {
            out.printf("%s dead letters would be %s%n", plan.taken().size(), isDiscard ? "discarded" : "redriven");
            if (!plan.taken().isEmpty()) {
                out.printf("To do exactly this, replace --dry-run with --plan %s%n", plan.token());
            }
            return true;
        }
        var settings = with(DeadLetterPurge.PRODUCER_SETTINGS);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            operations.carryOut(plan, producer, System.getProperty("user.name"), options.reason(), options.pause());
            out.printf("%s dead letters were %s%n", plan.taken().size(), isDiscard ? "discarded" : "redriven");
            var haveSucceeded = isDiscard || printResults(plan);
            purge(new DeadLetterPurge(scan, admin, producer, InstantSource.system()), selection.topic());
            return isWhole && haveSucceeded;
        }
    }

    private Plan planOf(Selection selection, String token) {
        var plan = operations.plan(selection);
        return token.isEmpty()
                ? plan
                : plan.asShown(token)
                        .orElseThrow(
                                () -> new PlatformException(
                                        "nothing was done: the dead letters or the options are not those of that dry run. Make a new one"));
    }

    private void print(Plan plan) {
        var isRead = operations.read(plan, (item, letter) -> {
            printLine("%s %s %s key '%s' %s %s"
                    .formatted(
                            item.id(),
                            letter.failedAt(),
                            letter.place(),
                            letter.key(),
                            letter.type(),
                            letter.messageId()));
            printLine("    " + letter.failedBy());
            printLine("    " + letter.cause());
            if (!letter.rootCause().isEmpty()) {
                printLine("    root cause: " + letter.rootCause());
            }
            if (!item.remark().isEmpty()) {
                printLine((item.isTaken() ? "    " : "    left out: ") + item.remark());
            }
        });
        if (!isRead || !plan.isComplete()) {
            out.printf(
                    "%s has more dead letters than are shown: a run takes up to 100,000%n",
                    plan.selection().topic());
        }
    }

    /// Replaces control characters, with which a record could forge lines or command the terminal.
    private void printLine(String line) {
        out.println(line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ").stripTrailing());
    }

    /// Returns whether nothing is left out.
    private boolean printLeftOut(Plan plan) {
        var leftOut = 0L;
        for (var verdict : Plan.Verdict.values()) {
            var remedy = switch (verdict) {
                case TAKEN, REQUESTED -> "";
                case OVERTAKEN -> "they could overwrite a newer state. Discard them, or add --overtaken";
                case WITHOUT_GROUP -> "name the group that failed with --group";
                case NOT_REDRIVABLE -> "they are no listener's. Discard them";
            };
            var count = remedy.isEmpty() ? 0 : plan.count(verdict);
            if (count > 0) {
                out.printf("%s dead letters are left out: %s%n", count, remedy);
            }
            leftOut += count;
        }
        return leftOut == 0;
    }

    /// Waits while results arrive, and returns whether all that did are successes.
    private boolean printResults(Plan plan) throws InterruptedException {
        var redriven = plan.only(item -> item.isTaken() || item.verdict() == Plan.Verdict.REQUESTED)
                .items();
        var ledger = awaitResults(plan.selection().topic(), redriven);
        var counts = new TreeMap<String, Integer>();
        var haveSucceeded = true;
        for (var item : redriven) {
            var result = ledger.resultOf(item.id());
            counts.merge(
                    result.map(RedriveResult::describe)
                            .orElseGet(() ->
                                    "not finished: the group %s goes on with them while it runs. 'dead-letters' shows what is left"
                                            .formatted(item.group())),
                    1,
                    Integer::sum);
            haveSucceeded &= result.map(it -> it.outcome().isSuccess()).orElse(true);
        }
        counts.forEach((outcome, count) -> printLine("    " + count + " " + outcome));
        return haveSucceeded;
    }

    private Ledger awaitResults(String topic, List<Plan.Item> redriven) throws InterruptedException {
        var open = Long.MAX_VALUE;
        var endNs = 0L;
        while (true) {
            var ledger = operations.ledgerOf(topic);
            var stillOpen = redriven.stream()
                    .filter(item -> ledger.requests().containsKey(item.id()))
                    .count();
            if (stillOpen < open) {
                open = stillOpen;
                endNs = System.nanoTime() + patience.toNanos();
            }
            if (open == 0 || System.nanoTime() - endNs >= 0) {
                return ledger;
            }
            Thread.sleep(RESULT_CHECK);
        }
    }

    private void purge(DeadLetterPurge purge, String topic) {
        try {
            purge.run(topic, operations.ledgerOf(topic));
            purge.trimNotes();
        } catch (KafkaException e) {
            out.printf("the records stay in %s until the application's hourly clean-up: %s%n", topic, e.getMessage());
        }
    }

    private Map<String, Object> with(Map<String, Object> own) {
        var settings = new HashMap<>(cluster);
        settings.putAll(own);
        return settings;
    }

    @Override
    public void close() {
        consumer.close();
        admin.close(Duration.ZERO);
    }
}
