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

/// Tracks up to which time deadlines may expire. A saga must not give up on a reply that came in time and is unread, at
/// whichever instance. So when a deadline has passed, the ends of the sagas' topics are noted, and it counts once their
/// group has committed that far. Later messages do not hold it up, and nothing does for longer than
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

        /// When this instance first had partitions.
        Optional<Instant> listeningSince();

        /// Notes where the topics end now. The result tells by how many offsets the group is behind that.
        LongSupplier markEnds();
    }

    private record Mark(Instant at, LongSupplier lag) {}

    /// @param time     deadlines up to this one count
    /// @param obstacle what later ones wait for; empty for nothing
    public record Position(Instant time, String obstacle) {}

    public DeadlineWatermark(Group group, SagaSettings settings, LongSupplier nanoTime) {
        this.group = group;
        this.settings = settings;
        this.nanoTime = nanoTime;
        this.ableSinceNs = nanoTime.getAsLong();
    }

    /// After an outage of the database, as after a start, the group gets its whole time to catch up.
    public synchronized void databaseFailed() {
        ableSinceNs = nanoTime.getAsLong();
    }

    /// Asks the cluster, so call it only when a deadline has passed.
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
