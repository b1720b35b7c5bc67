package io.highwater.kafka.deadletter;

import io.highwater.kafka.internal.AuditTopic;
import io.highwater.kafka.internal.Futures;
import io.highwater.kafka.internal.Scan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/// Lists, redrives and discards dead letters, in the same way for the command and the console. Each method throws
/// Kafka's exceptions if the cluster fails.
///
/// Thread-safety: as the scan's consumer.
///
/// @param ledgers a mutable map, in which the notes that were read are kept for the next call
public record DeadLetterOperations(Scan scan, Admin admin, Map<String, Ledger> ledgers) {

    /// The number of notes that are written at once.
    private static final int CHUNK = 100;

    /// Returns the dead letters of a topic that wait, or whose redrive is under way.
    ///
    /// @param group empty for all
    /// @param text see [Selection]
    public Plan list(String topic, String group, String text) {
        return plan(new Selection(Selection.Action.DISCARD, topic, group, text));
    }

    /// Returns the current state of a topic's dead letters.
    public Ledger ledgerOf(String topic) {
        return ledgers.computeIfAbsent(topic, _ -> new Ledger(List.of(topic))).catchUp(scan);
    }

    /// Makes a dry run. It changes nothing.
    public Plan plan(Selection selection) {
        var origin = DeadLetterTopics.originOf(selection.topic());
        var ledger = ledgerOf(selection.topic());
        var waiting = new WaitingLetters(selection, ledger, () -> readersOf(origin));
        waiting.read(scan);
        var entries = waiting.inOriginalOrder();
        var isRedrive = selection.action() != Selection.Action.DISCARD && !origin.equals(selection.topic());
        var order = new OrderCheck(origin, isRedrive ? entries : List.of(), waiting);
        order.catchUp(scan);
        var items = entries.stream()
                .map(entry -> judge(entry, selection, ledger, waiting, order))
                .toList();
        return new Plan(selection, items, waiting.isComplete(), order);
    }

    private static Plan.Item judge(
            Entry entry, Selection selection, Ledger ledger, WaitingLetters waiting, OrderCheck order) {
        BiFunction<Plan.Verdict, String, Plan.Item> item =
                (verdict, text) -> new Plan.Item(entry, ledger.nextRound(entry.id()), verdict, text);
        var isDiscard = selection.action() == Selection.Action.DISCARD;
        var request = ledger.requests().get(entry.id());
        // Naming another group replaces a request that the wrong one may never answer.
        if (request != null
                && (isDiscard || entry.group().isEmpty() || entry.group().equals(request.group()))) {
            return item.apply(
                    isDiscard ? Plan.Verdict.TAKEN : Plan.Verdict.REQUESTED,
                    "its redrive waits for the group " + request.group());
        }
        var lastResult = ledger.resultOf(entry.id())
                .map(result -> "last redrive: " + result.describe())
                .orElse("");
        if (isDiscard) {
            return item.apply(Plan.Verdict.TAKEN, lastResult);
        }
        if (!selection.topic().endsWith(DeadLetterTopics.SUFFIX)) {
            return item.apply(Plan.Verdict.NOT_REDRIVABLE, "only the dead letters of listeners can be redriven");
        }
        if (entry.group().isEmpty()) {
            return item.apply(
                    Plan.Verdict.WITHOUT_GROUP, "it names no group, and its topic is read by " + waiting.readers());
        }
        if (waiting.isSurplus(entry)) {
            return item.apply(Plan.Verdict.WITHOUT_GROUP, "this group has another dead letter of the same record");
        }
        var remark = entry.namesGroup() ? lastResult : "it names no group, and goes to " + entry.group();
        var isInAnyOrder = selection.action() == Selection.Action.REDRIVE_IN_ANY_ORDER;
        return order.objectionTo(entry)
                .map(objection -> item.apply(isInAnyOrder ? Plan.Verdict.TAKEN : Plan.Verdict.OVERTAKEN, objection))
                .orElseGet(() -> item.apply(Plan.Verdict.TAKEN, remark));
    }

    private Set<String> readersOf(String topic) {
        var groups = Futures.get(
                        admin.listGroups(ListGroupsOptions.forConsumerGroups()).all())
                .stream()
                .collect(Collectors.toMap(GroupListing::groupId, _ -> new ListConsumerGroupOffsetsSpec()));
        if (groups.isEmpty()) {
            return new TreeSet<>();
        }
        return Futures.get(admin.listConsumerGroupOffsets(groups).all()).entrySet().stream()
                .filter(group -> group.getValue().keySet().stream()
                        .anyMatch(partition -> partition.topic().equals(topic)))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Reads the content of a plan's dead letters, one at a time and in the order of their topic.
    ///
    /// @return false if some were not found in time, or were settled and purged meanwhile
    public boolean read(Plan plan, BiConsumer<Plan.Item, DeadLetter> visitor) {
        var unread = new HashMap<DeadLetterId, Plan.Item>();
        var ranges = new HashMap<TopicPartition, Scan.Range>();
        for (var item : plan.items()) {
            unread.put(item.id(), item);
            var partition = new TopicPartition(plan.selection().topic(), item.entry.partition());
            ranges.merge(partition, Scan.Range.of(item.entry.offset()), Scan.Range::span);
        }
        Consumer<DeadLetter> matching = letter -> {
            var item = unread.get(letter.id());
            if (item != null && item.entry.failedAtMs() == letter.failedAtMs()) {
                unread.remove(item.id());
                visitor.accept(item, letter);
            }
        };
        if (scan.readAll(ranges, record -> matching.accept(new DeadLetter(record))) && !unread.isEmpty()) {
            DeadLetterTopics.visit(scan, plan.selection().topic(), matching); // A purge has moved them.
        }
        return unread.isEmpty();
    }

    /// Writes the operator's decision for each dead letter that the plan takes. If this is interrupted, the first ones
    /// are redriven or discarded, and the others wait as before.
    ///
    /// @param pause the time between two dead letters
    public void carryOut(Plan plan, Producer<byte[], byte[]> producer, String operator, String reason, Duration pause)
            throws InterruptedException, ExecutionException {
        AuditTopic.create(admin, DeadLetterTopics.RESULTS);
        AuditTopic.create(admin, DeadLetterTopics.AUDIT);
        var taken = plan.taken();
        for (var start = 0; start < taken.size(); start += CHUNK) {
            if (start > 0) {
                plan.order.catchUp(scan); // The application would otherwise read ever more of the topic for each.
            }
            var sent = new ArrayList<Future<?>>();
            for (var item : taken.subList(start, Math.min(taken.size(), start + CHUNK))) {
                sent.add(producer.send(
                        Ledger.note(DeadLetterTopics.AUDIT, item.id(), decide(plan, item, operator, reason))));
                Thread.sleep(pause);
            }
            for (var note : sent) {
                note.get();
            }
        }
    }

    private static Decision decide(Plan plan, Plan.Item item, String operator, String reason) {
        var entry = item.entry;
        var topic = plan.selection().topic();
        var request = switch (plan.selection().action()) {
            case REDRIVE -> requestFor(topic, item, plan.order.checkedUpTo(entry), plan.order.laterLettersOf(entry));
            case REDRIVE_IN_ANY_ORDER -> requestFor(topic, item, RedriveRequest.IN_ANY_ORDER, List.of());
            case DISCARD -> null;
        };
        var record = entry.originalOffset() < 0
                ? "%s-%s@%s".formatted(topic, entry.partition(), entry.offset())
                : "%s-%s@%s"
                        .formatted(DeadLetterTopics.originOf(topic), entry.originalPartition(), entry.originalOffset());
        var action = request == null ? "discard" : "redrive";
        return new Decision(
                action, topic, entry.group(), record, Instant.now(), operator, reason, entry.failedAtMs(), request);
    }

    private static RedriveRequest requestFor(String topic, Plan.Item item, long checkedUpTo, List<Long> laterLetters) {
        var entry = item.entry;
        return new RedriveRequest(
                topic,
                entry.group(),
                item.round,
                entry.failedAtMs(),
                entry.partition(),
                entry.offset(),
                entry.sizeBytes(),
                entry.originalPartition(),
                entry.originalOffset(),
                checkedUpTo,
                laterLetters);
    }
}
