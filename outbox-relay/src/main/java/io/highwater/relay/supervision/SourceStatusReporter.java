package io.highwater.relay.supervision;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.DeliveryGuarantee;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceStatus;
import io.highwater.relay.source.WaitReason;
import io.highwater.relay.supervision.EngineSupervisor.State;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports one source to operators through its status, its gauges and a log of its state changes.
///
/// Thread-safety: written by the source's loop, and readable from any thread.
final class SourceStatusReporter {
    private static final Logger LOG = LoggerFactory.getLogger(SourceStatusReporter.class);

    private static final WaitReason UNCHECKED =
            new WaitReason(BlockedComponent.ENGINE, "the database and the broker are being checked");
    private static final WaitReason CONNECTING =
            new WaitReason(BlockedComponent.ENGINE, "the engine connects to the database");
    private static final WaitReason RESTARTING =
            new WaitReason(BlockedComponent.ENGINE, "the engine is being restarted");
    private static final WaitReason PAUSED =
            new WaitReason(BlockedComponent.SOURCE, "the source is paused until an operator resumes it");

    private final Source source;
    private final Clock clock;
    private final SourceMetrics progress;
    private @Nullable String lastMissing;

    private volatile State state = new State.Halted();

    /// Why the last attempt to stream failed. Retained through the states of the next attempt.
    private volatile WaitReason lastWaitReason = UNCHECKED;

    /// The problem that the periodic database poll found. An engine that waits for the database reports nothing.
    private volatile @Nullable WaitReason inDatabase;

    private volatile @Nullable DeliveryGuarantee delivery;
    private volatile int restarts;
    private volatile @Nullable Long lagBytes;
    private volatile @Nullable Instant oldestUnsent;
    private volatile @Nullable String lastError;
    private volatile @Nullable Instant lastErrorAt;

    SourceStatusReporter(Source source, Clock clock, SourceMetrics progress, MeterRegistry meters) {
        this.source = source;
        this.clock = clock;
        this.progress = progress;
        gauge(meters, "highwater.relay.lag.bytes", "Write-ahead log that is not confirmed yet", () -> lagBytes);
        gauge(meters, "highwater.relay.lag.seconds", "Age of the oldest unacknowledged row", this::lagSeconds);
        gauge(meters, "highwater.relay.restarts", "Engines that failed and were restarted", () -> restarts);
        gauge(meters, "highwater.relay.streaming", "1 while rows flow", () -> status().isStreaming() ? 1 : 0);
        for (var link : BlockedComponent.values()) {
            Gauge.builder("highwater.relay.waiting", () -> status().link() == link ? 1 : 0)
                    .description("1 for the component that blocks the rows")
                    .tags("source", source.name(), "link", link.name().toLowerCase(Locale.ROOT))
                    .register(meters);
        }
    }

    private void gauge(MeterRegistry meters, String name, String description, Supplier<@Nullable Number> value) {
        Gauge.builder(name, () -> {
                    var number = value.get();
                    return number == null ? Double.NaN : number.doubleValue();
                })
                .description(description)
                .tag("source", source.name())
                .register(meters);
    }

    SourceStatus status() {
        var now = state;
        var waitReason = waitReason(now);
        var what = waitReason == null ? null : waitReason.what();
        return new SourceStatus(
                name(now),
                now instanceof State.Streaming ? null : what,
                source.jdbcUrl(),
                source.slot(),
                delivery,
                lagBytes,
                lagSeconds(),
                now instanceof State.Streaming ? what : null,
                waitReason == null ? null : waitReason.link(),
                progress.completeUpTo(),
                progress.backfills(),
                lastError,
                lastErrorAt,
                progress.lastSentAt(),
                progress.sent(),
                progress.quarantined(),
                restarts,
                waitReason == null ? null : waitReason.missingTopic());
    }

    private long lagSeconds() {
        var oldest = state instanceof State.Streaming ? progress.oldestPending() : oldestUnsent;
        return oldest == null
                ? 0
                : Math.max(0, Duration.between(oldest, clock.instant()).toSeconds());
    }

    private static String name(State state) {
        return switch (state) {
            case State.Halted _ -> "HALTED";
            case State.Probing _ -> "PROBING";
            case State.Missing _ -> "WAITING";
            case State.Starting _ -> "STARTING";
            case State.Streaming _ -> "STREAMING";
            case State.BackingOff _ -> "BACKING_OFF";
            case State.Halting _ -> "HALTING";
        };
    }

    private @Nullable WaitReason waitReason(State now) {
        var seen = inDatabase;
        var last = lastWaitReason;
        return switch (now) {
            case State.Halted _ -> PAUSED;
            case State.Halting(int _, var next) -> next == EngineSupervisor.Next.STAY_HALTED ? PAUSED : RESTARTING;
            case State.Streaming _ -> seen == null ? progress.waiting() : seen;
            // A slot still being created, possibly for an abandoned engine, looks like another relay's.
            case State.Missing _ -> seen != null && last.link() == BlockedComponent.STANDBY ? seen : last;
            case State.Probing _, State.Starting _, State.BackingOff _ ->
                seen != null && (last.link() == BlockedComponent.ENGINE || last.link() == BlockedComponent.STANDBY)
                        ? seen
                        : last;
        };
    }

    State state() {
        return state;
    }

    WaitReason lastWaitReason() {
        return lastWaitReason;
    }

    void heldUpBy(WaitReason waitReason) {
        lastWaitReason = waitReason;
    }

    /// Records the reason. A failure, unlike an ordinary wait, is logged once as a warning.
    void waitsFor(WaitReason waitReason) {
        lastWaitReason = waitReason;
        var isFailure = waitReason.link() == BlockedComponent.ENGINE || waitReason.link() == BlockedComponent.CONFLICT;
        if (isFailure && !waitReason.what().equals(lastMissing)) {
            warn(waitReason.what(), "nothing is sent until a retry succeeds");
            lastMissing = waitReason.what();
        }
    }

    void engineConnects(DeliveryGuarantee promised) {
        delivery = promised;
        lastMissing = null;
        lastWaitReason = CONNECTING;
        inDatabase = null;
    }

    /// @param blocker the transaction that blocks the slot's creation
    void databaseAnswers(OptionalLong lag, Optional<String> blocker) {
        lagBytes = lag.isPresent() ? lag.getAsLong() : null;
        if (inDatabase == null) {
            blocker.ifPresent(what -> log("waiting: " + what));
        }
        inDatabase = blocker.map(what -> new WaitReason(BlockedComponent.DATABASE, what))
                .orElse(null);
    }

    /// @param created when the oldest row that no engine has read was written
    void oldestUnsent(Optional<Instant> created) {
        oldestUnsent = created.orElse(null);
    }

    /// Records a failed poll. The first failure is not reported, because it may only be a stale connection.
    void databaseFails(String why) {
        inDatabase = lagBytes == null ? new WaitReason(BlockedComponent.DATABASE, why) : null;
        lagBytes = null;
    }

    void enters(State next, int restartsSoFar) {
        var before = state;
        restarts = restartsSoFar;
        state = next;
        noteTransition(before, next);
    }

    private void noteTransition(State before, State after) {
        if (before.equals(after)) {
            return;
        }
        switch (after) {
            case State.Missing(int _, String what) -> {
                if (!what.equals(lastMissing)) {
                    log("waiting: " + what);
                }
                lastMissing = what;
            }
            case State.Starting _ -> LOG.debug("{}: engine starting", source.name());
            case State.Streaming _ -> {
                inDatabase = null;
                log("streaming");
            }
            case State.BackingOff(int _, String error) -> {
                progress.engineEnded();
                warn(error, "engine failed; restarting it");
            }
            case State.Halted _ -> {
                lastMissing = null;
                progress.engineEnded();
                log("halted");
            }
            case State.Probing _ -> {
                if (before instanceof State.Halted || before instanceof State.Halting) {
                    lastWaitReason = UNCHECKED;
                }
            }
            case State.Halting _ -> {}
        }
    }

    void log(String message) {
        LOG.atInfo()
                .addKeyValue("source", source.name())
                .addKeyValue("slot", source.slot())
                .log("{}: {}", source.name(), message);
    }

    private void warn(String error, String message) {
        lastError = error;
        lastErrorAt = clock.instant();
        LOG.atWarn()
                .addKeyValue("source", source.name())
                .addKeyValue("error", error)
                .log("{}: {}: {}", source.name(), message, error);
    }
}
