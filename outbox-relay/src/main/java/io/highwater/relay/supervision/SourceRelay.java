package io.highwater.relay.supervision;

import io.highwater.relay.lease.OwnershipCheck;
import io.highwater.relay.offset.OffsetFile;
import io.highwater.relay.offset.OffsetResolver;
import io.highwater.relay.run.EngineRun;
import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.FlagFile;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceDatabase;
import io.highwater.relay.source.SourceNotReadyException;
import io.highwater.relay.source.SourceStatus;
import io.highwater.relay.source.WaitReason;
import io.highwater.relay.supervision.EngineSupervisor.Effect;
import io.highwater.relay.supervision.EngineSupervisor.Event;
import io.highwater.relay.supervision.EngineSupervisor.State;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the {@link EngineSupervisor} of one source in an event loop, which feeds it events and executes its effects.
///
/// Thread-safety: the loop's thread owns the supervisor and the run; any thread may call the public methods.
public final class SourceRelay {
    private static final Logger LOG = LoggerFactory.getLogger(SourceRelay.class);

    private final Source source;
    private final RelaySettings settings;
    private final Clock clock;
    private final SourceReadinessCheck readiness;
    private final OwnershipCheck ownership;
    private final SlotLagMonitor walWatch;
    private final FlagFile paused;
    private final SourceMetrics progress;
    private final SourceStatusReporter report;
    private final ScheduledExecutorService loop;
    private final EngineSupervisor supervisor = new EngineSupervisor();
    private @Nullable EngineRun run;

    /// @param onSent receives the id of each acknowledged row, on the engine's thread
    public SourceRelay(
            Source source,
            RelaySettings settings,
            Clock clock,
            MeterRegistry meters,
            OpenTelemetry telemetry,
            Consumer<String> onSent) {
        this.source = source;
        this.settings = settings;
        this.clock = clock;
        this.progress = new SourceMetrics(source, clock, meters, new RowSpans(telemetry), onSent);
        this.report = new SourceStatusReporter(source, clock, progress, meters);
        this.walWatch = new SlotLagMonitor(source, OffsetFile.of(source, settings), report);
        this.paused = FlagFile.of(settings, source.name(), "paused");
        this.ownership = new OwnershipCheck(settings.heartbeatInterval());
        this.readiness = new SourceReadinessCheck(source, settings);
        this.loop = new Loop();
    }

    /// Starts relaying asynchronously, as soon as all prerequisites are met, unless the source was left paused.
    public void begin() {
        if (paused.isSet()) {
            report.log("paused until an operator resumes it");
        } else {
            submit(new Event.Begin());
        }
        var interval = settings.lagInterval().toMillis();
        var _ = loop.scheduleWithFixedDelay(walWatch::poll, interval, interval, TimeUnit.MILLISECONDS);
        var beat = settings.heartbeatInterval().toMillis();
        var _ = loop.scheduleWithFixedDelay(walWatch::advanceIdleSlot, beat, beat, TimeUnit.MILLISECONDS);
    }

    /// Stops reading until [#resume], also in later processes.
    ///
    /// @throws UncheckedIOException if the pause cannot be stored; the source stops all the same
    public synchronized void pause() {
        submit(new Event.Halt());
        paused.set(true);
    }

    /// @throws UncheckedIOException if the stored pause cannot be removed
    public synchronized void resume() {
        paused.set(false);
        submit(new Event.Begin());
    }

    /// Resends every retained row. A paused source does so when it is resumed.
    public void resnapshot() {
        submit(new Event.Resnapshot());
    }

    /// Stops permanently, waiting at most `timeout` for the engine.
    public void shutDown(Duration timeout) {
        submit(new Event.Halt());
        var beganNs = System.nanoTime();
        try {
            while (!(report.state() instanceof State.Halted) && System.nanoTime() - beganNs < timeout.toNanos()) {
                Thread.sleep(20);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        loop.shutdown();
    }

    public SourceStatus status() {
        return report.status();
    }

    private void submit(Event event) {
        if (!loop.isShutdown()) {
            Future<?> _ = loop.submit(() -> take(event));
        }
    }

    /// Handles one event. Catches unexpected exceptions, so that a bug cannot kill the source's event loop.
    @SuppressWarnings("PMD.AvoidCatchingGenericException")
    private void take(Event event) {
        try {
            var effects = supervisor.on(event, clock.millis());
            if (!supervisor.wantsLease()) {
                readiness.releaseLease();
            }
            report.enters(supervisor.state(), supervisor.restarts());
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
            case Effect.Probe() -> readiness.prepare().ifPresentOrElse(this::waitFor, () -> take(new Event.Ready()));
            case Effect.ForgetPosition() -> forgetPosition();
            case Effect.StartEngine(int engine) -> start(engine);
            case Effect.StopEngine(int _) -> stop();
            case Effect.Schedule(int timer, Duration delay) -> {
                var _ = loop.schedule(() -> take(new Event.TimeIsUp(timer)), delay.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    private void waitFor(WaitReason waitReason) {
        report.waitsFor(waitReason);
        take(new Event.Missing(waitReason.what()));
    }

    private void forgetPosition() {
        try {
            OffsetResolver.forget(OffsetFile.of(source, settings));
        } catch (UncheckedIOException failed) {
            waitFor(new WaitReason(
                    BlockedComponent.ENGINE,
                    "the resnapshot cannot begin: %s (%s)".formatted(failed.getMessage(), failed.getCause())));
            return;
        }
        report.log("the position is deleted; the retained rows are read again");
        take(new Event.Forgotten());
    }

    private void start(int engine) {
        progress.engineEnded();
        final EngineRun started;
        try {
            started = EngineRun.open(
                    source,
                    settings,
                    readiness.lease(),
                    ownership,
                    progress,
                    report.lastWaitReason().what(),
                    () -> submit(new Event.Polling(engine)));
        } catch (SourceNotReadyException refused) {
            report.waitsFor(refused.waitReason());
            take(new Event.Refused(refused.waitReason().what()));
            return;
        } catch (SQLException | RuntimeException failed) {
            var waitReason = switch (failed) {
                case SQLException refusal ->
                    new WaitReason(BlockedComponent.DATABASE, SourceDatabase.firstLine(refusal));

                case KafkaException _ -> new WaitReason(BlockedComponent.BROKER, String.valueOf(failed.getMessage()));
                default -> new WaitReason(BlockedComponent.ENGINE, failed.toString());
            };
            report.heldUpBy(waitReason);
            take(new Event.Ended(engine, waitReason.what()));
            return;
        }
        report.engineConnects(started.delivery());
        run = started;
        Thread.ofPlatform().name("engine-" + source.name()).daemon().start(() -> {
            var reason = "ended by an error";
            try {
                reason = started.run();
            } finally {
                report.heldUpBy(new WaitReason(BlockedComponent.ENGINE, reason));
                submit(new Event.Ended(engine, reason));
            }
        });
    }

    private void stop() {
        var stopping = run;
        if (stopping != null) {
            Thread.ofPlatform().daemon().name("stop-" + source.name()).start(stopping::stop);
        }
    }

    /// The event loop. Closes the connections only after its last task, which could otherwise reopen them.
    private final class Loop extends ScheduledThreadPoolExecutor {
        Loop() {
            // A platform thread, as in the relay's other loops: virtual threads that concurrently load classes from the
            // executable jar can block all carrier threads forever (spring-projects/spring-boot#51463).
            super(1, Thread.ofPlatform().daemon().name("relay-" + source.name()).factory());
            setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        }

        @Override
        protected void terminated() {
            walWatch.close();
            readiness.releaseLease();
        }
    }
}
