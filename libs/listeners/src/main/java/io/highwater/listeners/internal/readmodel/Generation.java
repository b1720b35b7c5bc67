package io.highwater.listeners.internal.readmodel;

import io.highwater.listeners.internal.queue.RecordKey;
import io.highwater.outbox.consume.ReadModelStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;

/// The first build of a read model, or one of its replays, as the database had it at one moment. It is immutable.
///
/// ```
/// new, topics cut ──► needs operator ──replay──┐
///                                              ▼
/// new, topics whole ───────────────────────► building ──reaches the ends──► caught up
///                                              ▲                                │
///                                              └─────────────replay─────────────┘
/// ```
///
/// A listener that has handled messages before it was declared a read model begins as caught up.
public final class Generation {
    private static final Duration SHORT_STRETCH = Duration.ofSeconds(5);

    final int number;
    final String missingRecords;

    /// The time of the latest dead letter that this replay replaces; null if there is none.
    final @Nullable Instant deadLettersUntil;

    final Map<TopicPartition, Progress> partitions;
    private final Ages ages;
    private final boolean isFinished;

    /// The time since the generation has begun, and since its end offsets were measured.
    record Ages(Duration ofStart, Duration ofEnds) {}

    Generation(
            int number,
            String missingRecords,
            @Nullable Instant deadLettersUntil,
            Map<TopicPartition, Progress> partitions,
            Ages ages,
            boolean isFinished) {
        this.number = number;
        this.missingRecords = missingRecords;
        this.deadLettersUntil = deadLettersUntil;
        this.partitions = Map.copyOf(partitions);
        this.ages = ages;
        this.isFinished = isFinished;
    }

    public int number() {
        return number;
    }

    /// Whether a replay has yet to handle this record, whatever the group has done with it before.
    public boolean awaits(ConsumerRecord<?, ?> record) {
        var progress = partitions.get(RecordKey.partitionOf(record));
        return isReplaying()
                && progress != null
                && record.offset() >= progress.nextOffset()
                && record.offset() < progress.endOffset();
    }

    public boolean wasDeadLetter(ConsumerRecord<?, ?> record) {
        var progress = partitions.get(RecordKey.partitionOf(record));
        return progress != null && progress.deadOffsets().contains(record.offset());
    }

    public boolean isReplaying() {
        return number > 0 && !isFinished;
    }

    State state() {
        if (isFinished) {
            return State.CAUGHT_UP;
        }
        return number == 0 && !missingRecords.isEmpty() ? State.NEEDS_OPERATOR : State.BUILDING;
    }

    boolean hasReachedEnds() {
        return read() == total();
    }

    /// Whether reaching the measured ends took so little that no backlog can have gathered behind them. A tenth of the
    /// whole time counts as little too, because retries and ordinary lag can make every stretch take a minute.
    boolean hasRecentEnds() {
        return ages.ofEnds().compareTo(SHORT_STRETCH) <= 0
                || ages.ofEnds().multipliedBy(10).compareTo(ages.ofStart()) <= 0;
    }

    long read() {
        return partitions.values().stream().mapToLong(Progress::read).sum();
    }

    long total() {
        return partitions.values().stream().mapToLong(Progress::total).sum();
    }

    Optional<Duration> timeLeft() {
        if (state() != State.BUILDING || read() == 0) {
            return Optional.empty();
        }
        var seconds = ages.ofStart().toMillis() / 1_000.0 * (total() - read()) / read();
        return Optional.of(Duration.ofSeconds((long) Math.ceil(seconds)));
    }

    /// Describes the state, as the end of a sentence about the read model.
    String summary(String group) {
        return switch (state()) {
            case NEEDS_OPERATOR ->
                "reads nothing, because %s. To build it from the rest, run './highwater replay %s --accept-missing-records'"
                        .formatted(missingRecords, group);
            case BUILDING ->
                "has read %s of %s offsets (%s%%)%s"
                        .formatted(
                                read(),
                                total(),
                                total() == 0 ? 100 : 100 * read() / total(),
                                timeLeft()
                                        .map(left -> ", about %s left"
                                                .formatted(DurationFormatterUtils.print(
                                                        left, DurationFormat.Style.COMPOSITE)))
                                        .filter(_ -> !hasReachedEnds())
                                        .orElse(""));
            default -> "has caught up";
        };
    }
}
