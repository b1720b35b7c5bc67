package io.highwater.kafka.deadletter;

import io.highwater.kafka.internal.Scan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/// Reads what an application needs to carry out redrives: the records, and whether they are overtaken by now.
///
/// Thread-safety: as the scan's consumer.
public final class RedriveReader {

    private final Scan scan;
    private final Ledger ledger;

    /// The offsets of requested dead letters that a purge has moved within their partition.
    private final Map<DeadLetterId, Long> moved = new HashMap<>();

    public RedriveReader(Scan scan, Ledger ledger) {
        this.scan = scan;
        this.ledger = ledger;
    }

    /// Returns the dead letters of these requests, except those that their topic no longer has.
    ///
    /// @param requests requests of one dead letter topic
    /// @throws TimeoutException if the topic cannot be read in time
    public Map<DeadLetterId, DeadLetter> lettersOf(String topic, Map<DeadLetterId, RedriveRequest> requests) {
        moved.keySet().retainAll(ledger.requests().keySet());
        var whole = scan.wholeOf(List.of(topic));
        var ranges = new HashMap<TopicPartition, Scan.Range>();
        requests.forEach((id, request) -> ranges.merge(
                new TopicPartition(topic, request.partition()),
                Scan.Range.of(moved.getOrDefault(id, request.offset())),
                Scan.Range::span));
        ranges.replaceAll((partition, range) -> range.within(whole.getOrDefault(partition, new Scan.Range(0, 0))));
        var found = new HashMap<DeadLetterId, DeadLetter>();
        Consumer<DeadLetter> collect = letter -> {
            var id = letter.id();
            var request = ledger.requests().get(id);
            if (request != null && request.failedAtMs() == letter.failedAtMs()) {
                moved.put(id, letter.record().offset());
                if (requests.containsKey(id)) {
                    found.put(id, letter);
                }
            }
        };
        requireComplete(scan.readAll(ranges, record -> collect.accept(new DeadLetter(record))), topic);
        if (found.size() < requests.size()) {
            requireComplete(DeadLetterTopics.visit(scan, topic, collect), topic);
        }
        return found;
    }

    /// Returns the record for the listener. That of a [DeadLetter#isReference] comes from the original topic, and is
    /// empty if it has expired there.
    public Optional<ConsumerRecord<byte[], byte[]>> recordOf(DeadLetter letter) {
        if (!DeadLetter.isReference(letter.record())) {
            return Optional.of(letter.original());
        }
        var partition = letter.originalPartition();
        var found = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        var range = Scan.Range.of(letter.originalOffset()).within(wholeOf(partition));
        requireComplete(scan.readAll(Map.of(partition, range), found::add), partition.topic());
        return found.stream()
                .filter(record -> record.timestamp() == letter.original().timestamp())
                .findFirst();
    }

    /// Returns those records whose key may have got a later record since the operator's dry run. A saga's resend
    /// of one of them does not count.
    ///
    /// @param records records of the one partition, by their requests
    /// @throws TimeoutException if the partition cannot be read in time
    public Set<RedriveRequest> overtakenOf(
            TopicPartition partition, Map<RedriveRequest, ConsumerRecord<byte[], byte[]>> records) {
        var keys = new HashMap<RedriveRequest, Long>();
        records.forEach((request, record) -> {
            if (record.key() != null && request.checkedUpTo() != RedriveRequest.IN_ANY_ORDER) {
                keys.put(request, DeadLetterId.keyHashOf(record));
            }
        });
        var commands = records.values().stream()
                .flatMap(record -> GroupCommand.of("", record).stream())
                .collect(Collectors.toSet());
        var later = new LaterRecords(
                partition,
                record -> GroupCommand.of("", record).filter(commands::contains).isEmpty());
        keys.forEach((request, key) -> later.watch(key, request.checkedUpTo()));
        later.catchUp(scan);
        requireComplete(keys.isEmpty() || later.isComplete(), partition.topic());
        keys.entrySet()
                .removeIf(each ->
                        later.lastOffsetOf(each.getValue()) < each.getKey().checkedUpTo()
                                && !later.hasMissedFrom(each.getKey().checkedUpTo()));
        return keys.keySet();
    }

    /// Returns those requests of one group and partition whose key has a later dead letter that has taken effect, by
    /// another redrive or because it was read again.
    ///
    /// @param isInInbox whether the group's inbox knows a record
    /// @throws TimeoutException if the partition cannot be read in time
    public Set<RedriveRequest> supersededOf(
            TopicPartition partition,
            String group,
            Set<RedriveRequest> requests,
            Predicate<ConsumerRecord<byte[], byte[]>> isInInbox) {
        var offsets = requests.stream()
                .flatMap(request -> request.laterLetters().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (offsets.isEmpty()) {
            return Set.of();
        }
        var range = new Scan.Range(offsets.first(), offsets.last() + 1).within(wholeOf(partition));
        var isComplete = scan.readAll(Map.of(partition, range), record -> {
            if (offsets.contains(record.offset())
                    && !ledger.hasSucceeded(DeadLetterId.of(partition, record.offset(), record.timestamp(), group))
                    && !isInInbox.test(record)) {
                offsets.remove(record.offset());
            }
        });
        requireComplete(isComplete, partition.topic());
        return requests.stream()
                .filter(request -> request.laterLetters().stream().anyMatch(offsets::contains))
                .collect(Collectors.toSet());
    }

    private Scan.Range wholeOf(TopicPartition partition) {
        return scan.wholeOf(List.of(partition.topic())).getOrDefault(partition, new Scan.Range(0, 0));
    }

    /// Visits the dead letters of a topic that are not settled, each with its [#recordOf].
    ///
    /// @throws TimeoutException if the topic cannot be read in time
    public void forEachWaiting(String topic, BiConsumer<DeadLetter, ConsumerRecord<byte[], byte[]>> visitor) {
        var references = new ArrayList<DeadLetter>();
        var isComplete = DeadLetterTopics.visit(scan, topic, letter -> {
            if (ledger.isSettled(letter)) {
                return;
            }
            if (DeadLetter.isReference(letter.record())) {
                references.add(letter); // Its record needs another scan, which must not begin inside this one.
            } else {
                visitor.accept(letter, letter.original());
            }
        });
        requireComplete(isComplete, topic);
        references.forEach(letter -> recordOf(letter).ifPresent(record -> visitor.accept(letter, record)));
    }

    private static void requireComplete(boolean isComplete, String topic) {
        if (!isComplete) {
            throw new TimeoutException(topic + " could not be read in time");
        }
    }
}
