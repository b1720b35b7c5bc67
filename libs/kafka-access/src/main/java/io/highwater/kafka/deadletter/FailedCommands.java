package io.highwater.kafka.deadletter;

import io.highwater.kafka.internal.Scan;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// Knows which commands of sagas wait in one dead letter topic, so that their resends need no dead letters of their
/// own. It reads the topic itself, because another instance may have written the first, or an operator discarded it.
///
/// Thread-safety: none.
public final class FailedCommands {
    /// Bounds the memory. Older dead letters are forgotten, and a resend then makes another.
    private static final int MAX_LETTERS = 100_000;

    /// A flood of unrelated failures reads the topic only this often.
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private final String topic;
    private final Ledger ledger;
    private final SequencedMap<GroupCommand, Letter> letters = new LinkedHashMap<>();

    /// The commands whose dead letters the callers have been told to write, until those are read.
    private final Set<GroupCommand> expected = new HashSet<>();

    private Map<TopicPartition, Scan.Range> read = Map.of();
    private long nextReadNs = System.nanoTime();

    private record Letter(DeadLetterId id, long failedAtMs, long originalOffset, int partition, long offset) {}

    /// @param topic the dead letter topic
    public FailedCommands(String topic) {
        this.topic = topic;
        this.ledger = new Ledger(List.of(topic));
    }

    /// Whether an earlier record of the same command has a dead letter of this group that is not settled. If not, the
    /// caller must write one.
    ///
    /// @throws org.apache.kafka.common.KafkaException if the topics cannot be read
    public boolean hasLetter(String group, ConsumerRecord<byte[], byte[]> failed, Supplier<Scan> scan) {
        var command = GroupCommand.of(group, failed).orElse(null);
        if (command == null) {
            return false;
        }
        if (expected.contains(command) || letters.containsKey(command) || System.nanoTime() - nextReadNs >= 0) {
            catchUp(scan.get());
        }
        var letter = letters.get(command);
        var isWaiting = letter != null
                && letter.originalOffset() < failed.offset()
                && isInTopic(letter)
                && !ledger.catchUp(scan.get()).isSettled(letter.id(), letter.failedAtMs());
        if (!isWaiting && expected.size() < MAX_LETTERS) {
            expected.add(command);
        }
        return isWaiting;
    }

    private void catchUp(Scan scan) {
        nextReadNs = System.nanoTime() + MAX_AGE.toNanos();
        var whole = scan.wholeOf(List.of(topic));
        if (read.entrySet().stream()
                .anyMatch(it -> it.getValue().end()
                        > whole.getOrDefault(it.getKey(), new Scan.Range(0, 0)).end())) {
            // The topic was deleted since.
            letters.clear();
            read = Map.of();
        }
        var ranges = new HashMap<>(whole);
        ranges.replaceAll((partition, range) -> range.within(new Scan.Range(
                Math.max(
                        range.end() - MAX_LETTERS,
                        read.getOrDefault(partition, new Scan.Range(0, 0)).end()),
                range.end())));
        var unread = scan.read(ranges, this::add);
        var done = new HashMap<>(whole);
        unread.forEach((partition, rest) ->
                done.computeIfPresent(partition, (_, range) -> new Scan.Range(range.start(), rest.start())));
        read = done;
    }

    private boolean add(ConsumerRecord<byte[], byte[]> record) {
        var letter = new DeadLetter(record);
        GroupCommand.of(letter.group(), record).ifPresent(command -> {
            expected.remove(command);
            letters.putLast(
                    command,
                    new Letter(
                            letter.id(),
                            letter.failedAtMs(),
                            letter.originalOffset(),
                            record.partition(),
                            record.offset()));
        });
        if (letters.size() > MAX_LETTERS) {
            letters.pollFirstEntry();
        }
        return true;
    }

    /// A purge, an erasure or retention may have removed it since it was read.
    private boolean isInTopic(Letter letter) {
        var range = read.get(new TopicPartition(topic, letter.partition()));
        return range != null && !Scan.Range.of(letter.offset()).within(range).isEmpty();
    }
}
