package io.highwater.relay.source;

import io.highwater.relay.source.Supervisor.Effect;
import io.highwater.relay.source.Supervisor.Event;
import io.highwater.relay.source.Supervisor.State;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The shell around one source's {@link Supervisor}: a loop that takes its events, and does what it says.
///
/// Thread-safety: the supervisor and the run belong to the loop's thread; what others read is volatile.
final class SourceRelay {
    private static final Logger LOG = LoggerFactory.getLogger(SourceRelay.class);

    /// Bytes of log that a slot may keep for nothing.
    private static final long WORTH_A_HEARTBEAT = 256 * 1024;

    /// The outbox drops its old days only when the slot has confirmed what came after them.
    private static final int MOST_SKIPPED_HEARTBEATS = 12;

    private static final Obstacle UNCHECKED =
            new Obstacle(Link.ENGINE, "the database and the broker are being checked");
    private static final Obstacle CONNECTING = new Obstacle(Link.ENGINE, "the engine connects to the database");
    private static final Obstacle RESTARTING = new Obstacle(Link.ENGINE, "the engine is being restarted");
    private static final Obstacle PAUSED =
            new Obstacle(Link.SOURCE, "the source is paused until an operator resumes it");

    /// How PostgreSQL before version 18 fails at a change that was written while the publication did not exist.
    private static final Pattern NO_PUBLICATION = Pattern.compile("publication \".*\" does not exist");

    private final Source source;
    private final RelaySettings settings;
    private final Clock clock;
    private final SourceDatabase database;
    private final LogWatch walWatch;
    private final SourceProgress progress;
    private final PositionFile position;
    private final ScheduledExecutorService loop;
    private final Supervisor supervisor = new Supervisor();
    private @Nullable EngineRun run;
    private @Nullable String lastMissing;
    private int skippedHeartbeats;

    private volatile State state = supervisor.state();

    /// Why the last attempt to stream has not succeeded. It outlasts the states that the next attempt goes through.
    private volatile Obstacle lastObstacle = UNCHECKED;

    /// What the periodic look at the database has found; an engine that waits for the database tells nothing.
    private volatile @Nullable Obstacle inDatabase;

    private volatile @Nullable Delivery delivery;
    private volatile int restarts;
    private volatile @Nullable Long lagBytes;
    private volatile @Nullable String lastError;
    private volatile @Nullable Instant lastErrorAt;

    SourceRelay(Source source, RelaySettings settings, Clock clock, MeterRegistry meters) {
        this.source = source;
        this.settings = settings;
        this.clock = clock;
        this.database = new SourceDatabase(source);
        this.walWatch = new LogWatch(source, database);
        this.progress = new SourceProgress(source, clock, meters);
        this.position = new PositionFile(EngineProperties.positionFile(source, settings));
        // Not virtual, like the relay's other loops: virtual threads that load classes from the executable jar at the
        // same time can block all their carriers for good (spring-projects/spring-boot#51463).
        this.loop = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("relay-" + source.name()).factory());
        gauge(meters, "highwater.relay.lag.bytes", "Write-ahead log that is not confirmed yet", () -> lagBytes);
        gauge(meters, "highwater.relay.lag.seconds", "Age of the oldest unacknowledged row", progress::lagSeconds);
        gauge(meters, "highwater.relay.restarts", "Engines that failed and were restarted", () -> restarts);
        gauge(meters, "highwater.relay.streaming", "1 while rows flow", () -> status().isStreaming() ? 1 : 0);
        for (var link : Link.values()) {
            Gauge.builder("highwater.relay.waiting", () -> status().link() == link ? 1 : 0)
                    .description("1 for the link at which the rows are held up")
                    .tags("source", source.name(), "link", link.name().toLowerCase(Locale.ROOT))
                    .register(meters);
        }
    }

    private void gauge(
            MeterRegistry meters,
            String name,
            String description,
            java.util.function.Supplier<@Nullable Number> value) {
        Gauge.builder(name, () -> {
                    var number = value.get();
                    return number == null ? Double.NaN : number.doubleValue();
                })
                .description(description)
                .tag("source", source.name())
                .register(meters);
    }

    Source source() {
        return source;
    }

    /// Begins to relay; what is missing is waited for.
    void begin() {
        tell(new Event.Begin());
        var interval = settings.lagInterval().toMillis();
        var _ = loop.scheduleWithFixedDelay(this::lookAtDatabase, interval, interval, TimeUnit.MILLISECONDS);
        var beat = settings.heartbeatInterval().toMillis();
        var _ = loop.scheduleWithFixedDelay(this::advanceIdleSlot, beat, beat, TimeUnit.MILLISECONDS);
    }

    void pause() {
        tell(new Event.Halt());
    }

    void resume() {
        tell(new Event.Begin());
    }

    /// Sends every retained row once more.
    void resnapshot() {
        tell(new Event.Resnapshot());
    }

    /// Stops for good; waits for the engine, but no longer than `patience`.
    void shutDown(Duration patience) {
        tell(new Event.Halt());
        var beganNs = System.nanoTime();
        try {
            while (!(state instanceof State.Halted) && System.nanoTime() - beganNs < patience.toNanos()) {
                Thread.sleep(20);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (!loop.isShutdown()) {
            loop.execute(this::closeWatch);
        }
        loop.shutdown();
    }

    SourceStatus status() {
        var now = state;
        var obstacle = obstacle(now);
        var what = obstacle == null ? null : obstacle.what();
        return new SourceStatus(
                name(now),
                now instanceof State.Streaming ? null : what,
                source.jdbcUrl(),
                source.slot(),
                delivery,
                lagBytes,
                progress.lagSeconds(),
                now instanceof State.Streaming ? what : null,
                obstacle == null ? null : obstacle.link(),
                progress.completeUpTo(),
                progress.heals(),
                lastError,
                lastErrorAt,
                progress.lastSentAt(),
                progress.sent(),
                progress.quarantined(),
                restarts,
                obstacle == null ? null : obstacle.missingTopic());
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

    private @Nullable Obstacle obstacle(State now) {
        var seen = inDatabase;
        var last = lastObstacle;
        return switch (now) {
            case State.Halted _ -> PAUSED;
            case State.Halting(int _, var next) -> next == Supervisor.Next.STAY_HALTED ? PAUSED : RESTARTING;
            case State.Streaming _ -> seen == null ? progress.waiting() : seen;
            // A slot that is still being created, perhaps for an engine that gave up, counts as another relay's.
            case State.Missing _ -> seen != null && last.link() == Link.STANDBY ? seen : last;
            case State.Probing _, State.Starting _, State.BackingOff _ ->
                seen != null && (last.link() == Link.ENGINE || last.link() == Link.STANDBY) ? seen : last;
        };
    }

    private void tell(Event event) {
        if (!loop.isShutdown()) {
            Future<?> _ = loop.submit(() -> take(event));
        }
    }

    /// The loop's last line of defence: a source must not die of a bug in its own event loop.
    @SuppressWarnings("PMD.AvoidCatchingGenericException")
    private void take(Event event) {
        try {
            var before = supervisor.state();
            var effects = supervisor.on(event, clock.millis());
            restarts = supervisor.restarts();
            state = supervisor.state();
            noteTransition(before, state);
            effects.forEach(this::perform);
        } catch (RuntimeException | LinkageError fault) {
            LOG.atError()
                    .addKeyValue("source", source.name())
                    .setCause(fault)
                    .log("{}: the event loop failed", source.name());
        }
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.Probe() -> probe();
            case Effect.ForgetPosition() -> forgetPosition();
            case Effect.StartEngine(int engine) -> start(engine);
            case Effect.StopEngine(int _) -> stop();
            case Effect.Schedule(int timer, Duration delay) -> {
                var _ = loop.schedule(() -> take(new Event.TimeIsUp(timer)), delay.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    private void probe() {
        var finding = database.probe();
        if (finding.missing().isPresent()) {
            waitFor(finding.missing().get());
            return;
        }
        var problem = Outlet.problem(settings);
        if (problem.isPresent()) {
            waitFor(new Obstacle(Link.BROKER, problem.get()));
            return;
        }
        if (finding.slot() == SourceDatabase.Slot.LOST && !dropLostSlot()) {
            return;
        }
        if (finding.slot() == SourceDatabase.Slot.PRESENT) {
            keepSlotOnStandbys();
        }
        take(new Event.Ready());
    }

    private void waitFor(Obstacle obstacle) {
        lastObstacle = obstacle;
        take(new Event.Missing(obstacle.what()));
    }

    private void keepSlotOnStandbys() {
        try {
            database.keepSlotOnStandbys();
        } catch (SQLException failed) {
            LOG.atWarn()
                    .addKeyValue("source", source.name())
                    .addKeyValue("slot", source.slot())
                    .addKeyValue("error", SourceDatabase.firstLine(failed))
                    .log(
                            "standby servers keep no copy of the slot {}; after a failover the retained rows are sent"
                                    + " again: {}",
                            source.slot(),
                            SourceDatabase.firstLine(failed));
        }
    }

    private void forgetPosition() {
        try {
            AgreedPosition.forget(position);
        } catch (UncheckedIOException failed) {
            waitAndRetry("the resnapshot cannot begin: %s (%s)".formatted(failed.getMessage(), failed.getCause()));
            return;
        }
        log("the position is deleted; the retained rows are read again");
        take(new Event.Forgotten());
    }

    private boolean dropLostSlot() {
        try {
            database.dropSlot();
            return true;
        } catch (SQLException failed) {
            waitAndRetry("slot %s is lost and cannot be dropped: %s"
                    .formatted(source.slot(), SourceDatabase.firstLine(failed)));
            return false;
        }
    }

    /// Nothing is sent until a retry succeeds.
    private void waitAndRetry(String error) {
        if (!error.equals(lastMissing)) {
            warn(error, "nothing is sent until a retry succeeds");
            lastMissing = error;
        }
        waitFor(new Obstacle(Link.ENGINE, error));
    }

    private void start(int engine) {
        progress.engineEnded();
        final EngineRun started;
        try {
            started = open(engine);
        } catch (SQLException | GapGuard.UnpreparedException | RuntimeException failed) {
            var obstacle = switch (failed) {
                case SQLException refusal -> new Obstacle(Link.DATABASE, SourceDatabase.firstLine(refusal));
                case GapGuard.UnpreparedException missing -> new Obstacle(Link.OUTBOX, missing.what());
                case KafkaException _ -> new Obstacle(Link.BROKER, String.valueOf(failed.getMessage()));
                default -> new Obstacle(Link.ENGINE, failed.toString());
            };
            lastObstacle = obstacle;
            take(new Event.Ended(engine, obstacle.what()));
            return;
        }
        lastObstacle = CONNECTING;
        inDatabase = null;
        run = started;
        Thread.ofPlatform().name("engine-" + source.name()).daemon().start(() -> {
            var reason = "ended by an error";
            try {
                reason = started.run();
            } finally {
                lastObstacle = new Obstacle(Link.ENGINE, reason);
                tell(new Event.Ended(engine, reason));
            }
        });
    }

    /// The outlet comes first: it fences an earlier relay, and fetches the position that this one has left.
    private EngineRun open(int engine) throws SQLException, GapGuard.UnpreparedException {
        var outlet = Outlet.open(source, settings, progress);
        delivery = outlet.delivery();
        try {
            var canDrain = !NO_PUBLICATION.matcher(lastObstacle.what()).find();
            var guard = GapGuard.open(source, settings, progress, AgreedPosition.of(source, position), canDrain);
            return new EngineRun(source, settings, outlet, guard, () -> tell(new Event.Polling(engine)));
        } catch (SQLException | GapGuard.UnpreparedException | RuntimeException failed) {
            outlet.close();
            throw failed;
        }
    }

    private void stop() {
        var stopping = run;
        if (stopping != null) {
            Thread.ofPlatform().daemon().name("stop-" + source.name()).start(stopping::stop);
        }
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
            case State.Starting _ -> {
                lastMissing = null;
                LOG.debug("{}: engine starting", source.name());
            }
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
                    lastObstacle = UNCHECKED;
                }
            }
            case State.Halting _ -> {}
        }
    }

    private void log(String message) {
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

    private void lookAtDatabase() {
        try {
            var lag = walWatch.lagBytes();
            lagBytes = lag.isPresent() ? lag.getAsLong() : null;
            var blocker = state instanceof State.Streaming ? Optional.<String>empty() : walWatch.blocker();
            if (inDatabase == null) {
                blocker.ifPresent(what -> log("waiting: " + what));
            }
            inDatabase = blocker.map(what -> new Obstacle(Link.DATABASE, what)).orElse(null);
        } catch (SQLException failed) {
            // The first failure may be only that of a connection which the database has closed meanwhile.
            inDatabase = lagBytes == null ? new Obstacle(Link.DATABASE, database.explain(failed)) : null;
            lagBytes = null;
            debug(failed, "the slot's lag is unknown");
        }
    }

    /// A source without new rows confirms nothing by itself, and the slot would keep what all databases of the server
    /// write. Each message is more log for every other source, so a little log is released only now and then.
    private void advanceIdleSlot() {
        var lag = lagBytes;
        if (!(state instanceof State.Streaming) || lag == null || lag == 0) {
            return;
        }
        if (lag < WORTH_A_HEARTBEAT && ++skippedHeartbeats < MOST_SKIPPED_HEARTBEATS) {
            return;
        }
        skippedHeartbeats = 0;
        try {
            walWatch.heartbeat();
        } catch (SQLException failed) {
            debug(failed, "the heartbeat cannot be written");
        }
    }

    private void closeWatch() {
        try {
            walWatch.close();
        } catch (SQLException failed) {
            debug(failed, "the connection did not close cleanly");
        }
    }

    private void debug(SQLException failed, String message) {
        LOG.atDebug()
                .addKeyValue("source", source.name())
                .addKeyValue("error", failed.getMessage())
                .log(message);
    }
}
