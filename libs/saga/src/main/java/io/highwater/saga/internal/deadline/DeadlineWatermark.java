package io.highwater.saga.internal.deadline;

import io.highwater.outbox.LogText;
import io.highwater.saga.SagaSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/// Tracks the time up to which deadlines may fire. A saga must not time out while a punctual reply is still unread on
/// any instance. When a deadline passes, the end offsets of the sagas' topics are therefore recorded, and it fires once
/// the consumer group has committed them. Later messages do not delay it, and the delay is limited to
/// `max-deadline-delay`.
///
/// Thread-safety: any thread.
public final class DeadlineWatermark {
    private final Group group;
    private final SagaSettings settings;
    private final LongSupplier nanoTime;
    private Instant heardUpTo = Instant.EPOCH;
    private @Nullable Mark mark;
    private long ableSinceNs;

    /// The consumer group of the sagas.
    interface Group {
        String name();

        /// Returns when this instance was first assigned partitions, or empty if it has not been.
        Optional<Instant> listeningSince();

        /// Records the topics' current end offsets, and returns a supplier of the group's lag behind them.
        LongSupplier markEnds();
    }

    private record Mark(Instant at, LongSupplier lag) {}

    /// @param time the time up to which deadlines may fire
    /// @param obstacle describes why later deadlines are delayed; empty if they are not
    public record Position(Instant time, String obstacle) {}

    public DeadlineWatermark(Group group, SagaSettings settings, LongSupplier nanoTime) {
        this.group = group;
        this.settings = settings;
        this.nanoTime = nanoTime;
        this.ableSinceNs = nanoTime.getAsLong();
    }

    /// Restarts the `max-deadline-delay` period, so that the group can catch up after a database outage.
    public synchronized void databaseFailed() {
        ableSinceNs = nanoTime.getAsLong();
    }

    /// Advances and returns the watermark. It queries the broker, so call it only when a deadline has passed.
    public synchronized Position advance(Instant now) {
        var listening = group.listeningSince();
        var able = Duration.ofNanos(nanoTime.getAsLong() - ableSinceNs);
        var inGrace = listening
                .map(since -> now.isBefore(since.plus(settings.grace())))
                .orElse(able.compareTo(settings.grace()) < 0);
        if (inGrace) {
            return new Position(heardUpTo, "the end of highwater.saga.grace");
        }
        if (settings.maxDeadlineDelay().isZero()) {
            return new Position(now, "");
        }
        var hadItsTime = able.compareTo(settings.maxDeadlineDelay()) >= 0;
        if (listening.isEmpty() && !hadItsTime) {
            return new Position(heardUpTo, "partitions of the group " + group.name());
        }
        var overdue = now.minus(settings.maxDeadlineDelay());
        var obstacle = follow(now, overdue);
        return new Position(hadItsTime && overdue.isAfter(heardUpTo) ? overdue : heardUpTo, obstacle);
    }

    private String follow(Instant now, Instant overdue) {
        try {
            long lag = mark == null || mark.at().isBefore(overdue) ? 0 : check(mark);
            if (lag == 0) {
                mark = new Mark(now, group.markEnds());
                lag = check(mark);
            }
            return lag == 0 ? "" : "the group %s, whose lag of %s may hold replies".formatted(group.name(), lag);
        } catch (KafkaException e) {
            mark = null;
            return "the lag of the group %s: %s"
                    .formatted(group.name(), LogText.of(NestedExceptionUtils.getMostSpecificCause(e)));
        }
    }

    private long check(Mark noted) {
        long lag = noted.lag().getAsLong();
        if (lag == 0) {
            heardUpTo = noted.at();
            mark = null;
        }
        return lag;
    }
}
