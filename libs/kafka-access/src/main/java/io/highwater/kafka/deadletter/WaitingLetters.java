package io.highwater.kafka.deadletter;

import io.highwater.kafka.internal.Scan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Collects the selected dead letters of one topic that are not settled, each once.
///
/// Thread-safety: none.
final class WaitingLetters {

    /// Bounds the memory, at about 30 MB for a whole plan.
    static final int MAX_LETTERS = 100_000;

    private final Selection selection;
    private final Ledger ledger;
    private final Supplier<Set<String>> findReaders;
    private final Map<DeadLetterId, Entry> selected = new HashMap<>();

    /// The ids that the other waiting dead letters would have if they named their group.
    private final Set<DeadLetterId> others = new HashSet<>();

    /// For the dead letters that have their group from the operator: the id that they would have if they named it.
    private final Map<DeadLetterId, DeadLetterId> assumed = new HashMap<>();

    private final Map<DeadLetterId, DeadLetterId> firstAssumed = new HashMap<>();

    /// The dead letters of sagas' commands, which stand for the commands' resends too.
    private final Map<GroupCommand, DeadLetterId> commands = new HashMap<>();

    private @Nullable Set<String> readers;
    private boolean isComplete = true;

    /// @param findReaders returns the groups that read the original topic. Only a dead letter without a group needs it
    WaitingLetters(Selection selection, Ledger ledger, Supplier<Set<String>> findReaders) {
        this.selection = selection;
        this.ledger = ledger;
        this.findReaders = findReaders;
    }

    void read(Scan scan) {
        var isRead = DeadLetterTopics.visit(scan, selection.topic(), this::add);
        isComplete &= isRead;
    }

    private void add(DeadLetter letter) {
        if (commands.size() < MAX_LETTERS) {
            GroupCommand.of(letter.group(), letter.record()).ifPresent(command -> commands.put(command, letter.id()));
        }
        if (ledger.isSettled(letter)) {
            return;
        }
        var certain = certainGroupOf(letter);
        var entry = Entry.of(letter, certain.isEmpty() ? groupByOperator() : certain);
        var isSelected = (selection.group().isEmpty() || selection.group().equals(entry.group()))
                && (letter.mentions(selection.text()) || selected.containsKey(entry.id()));
        if (isSelected && (selected.size() < MAX_LETTERS || selected.containsKey(entry.id()))) {
            selected.merge(entry.id(), entry, (one, other) -> one.failedAtMs() > other.failedAtMs() ? one : other);
            if (certain.isEmpty() && !entry.group().isEmpty()) {
                assumed.put(entry.id(), letter.idFor(entry.group()));
                firstAssumed.putIfAbsent(letter.idFor(entry.group()), entry.id());
            }
        } else if (isSelected) {
            isComplete = false;
        }
        if (!certain.isEmpty()
                && others.size() < MAX_LETTERS
                && !ledger.requests().containsKey(entry.id())) {
            Optional.of(letter.idFor(certain))
                    .filter(id -> !selected.containsKey(id))
                    .ifPresent(others::add);
        }
    }

    private String certainGroupOf(DeadLetter letter) {
        if (!letter.group().isEmpty() || !selection.topic().endsWith(DeadLetterTopics.SUFFIX)) {
            return letter.group();
        }
        return readers().size() == 1 ? readers().iterator().next() : "";
    }

    /// A discard takes no such guess, because it would lose another group's dead letter.
    private String groupByOperator() {
        var isNamed =
                selection.action() != Selection.Action.DISCARD && readers().contains(selection.group());
        return isNamed ? selection.group() : "";
    }

    Set<String> readers() {
        if (readers == null) {
            readers = findReaders.get();
        }
        return readers;
    }

    /// Returns the dead letter that shows that the group has not handled this record of the original topic, if any.
    Optional<DeadLetterId> unhandledLetterOf(ConsumerRecord<byte[], byte[]> record, String group) {
        var own = DeadLetterId.of(
                new TopicPartition(record.topic(), record.partition()), record.offset(), record.timestamp(), group);
        return Optional.of(own)
                .filter(this::isUnhandled)
                .or(() -> GroupCommand.of(group, record).map(commands::get).filter(this::isUnhandled));
    }

    private boolean isUnhandled(DeadLetterId id) {
        var isWaiting = selected.containsKey(id) || others.contains(id);
        return isWaiting ? !ledger.requests().containsKey(id) : ledger.isDiscarded(id);
    }

    /// Whether the operator's group has another dead letter of the same record, so that this one is another group's.
    boolean isSurplus(Entry entry) {
        var id = assumed.get(entry.id());
        return id != null
                && (!entry.id().equals(firstAssumed.get(id)) || selected.containsKey(id) || others.contains(id));
    }

    List<Entry> inOriginalOrder() {
        return selected.values().stream().sorted(Entry.IN_ORIGINAL_ORDER).toList();
    }

    /// Whether all selected dead letters were read in time, and fit.
    boolean isComplete() {
        return isComplete;
    }
}
