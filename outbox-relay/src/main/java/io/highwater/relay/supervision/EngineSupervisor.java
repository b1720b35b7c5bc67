package io.highwater.relay.supervision;

import java.time.Duration;
import java.util.List;

/// The state machine that keeps an engine running for one source. An engine runs only once, so every failure leads to a
/// new one. Maps events to effects, and uses no clock, threads or database.
///
/// ```
///                Begin                     Ready                 Polling
///   Halted ───────────────▶ Probing ────────────────▶ Starting ──────────▶ Streaming
///     ▲                     ▲  │  ▲                       │                    │
///     │ Ended        TimeIsUp  │  │ TimeIsUp              │ Ended              │ Ended
///     │                     │  ▼  │                       ▼                    ▼
///   Halting                Missing └──────────────────── BackingOff ◀──────────┘
///     ▲
///     └── Halt or Resnapshot while an engine runs (from Starting, Streaming)
/// ```
///
/// Without an engine, Halt leads straight to Halted and Resnapshot straight to Probing. A request that arrives while an
/// engine is stopping is deferred. Only Begin ends a halt: a Resnapshot clears the offset, and the source stays halted.
///
/// A resnapshot stays pending until the offset is cleared. No engine starts before that, because it would resume at the
/// old offset. Only Halt cancels a resnapshot.
///
/// Timers and engines are numbered, and events from older ones are ignored.
///
/// Thread-safety: none; owned by the source's loop.
final class EngineSupervisor {
    /// The delay between two probes for a missing database or publication.
    static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);

    static final Duration FIRST_BACKOFF = Duration.ofMillis(500);
    static final Duration LAST_BACKOFF = Duration.ofSeconds(10);

    /// Streaming for this long resets the backoff.
    static final Duration STABLE_AFTER = Duration.ofMinutes(1);

    /// After this many failures, the backoff is long enough for a standby to probe and acquire the lease.
    private static final int FAILURES_BEFORE_HANDOVER = 4;

    /// The retry delay after a refused start. Each attempt reads the offsets in the cluster.
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(5);

    private State state = new State.Halted();
    private int lastNumber;
    private int failuresInARow;
    private int restarts;
    private boolean resnapshotRequested;

    State state() {
        return state;
    }

    /// Returns the number of engines that ended unexpectedly.
    int restarts() {
        return restarts;
    }

    /// Whether to hold the lease. It is kept across engine restarts, unless a standby might succeed instead.
    boolean wantsLease() {
        return switch (state) {
            case State.Halted _, State.Missing _ -> false;
            case State.BackingOff _ -> failuresInARow < FAILURES_BEFORE_HANDOVER;
            case State.Probing _, State.Starting _, State.Streaming _, State.Halting _ -> true;
        };
    }

    /// Handles one event, and returns the effects that the caller must execute in order.
    List<Effect> on(Event event, long nowMs) {
        return switch (event) {
            case Event.Begin() -> begin();
            case Event.Resnapshot() -> resnapshot();
            case Event.Forgotten() -> onForgotten();
            case Event.Ready() -> state instanceof State.Probing && !resnapshotRequested ? start(nowMs) : List.of();
            case Event.Missing(String what) ->
                state instanceof State.Probing ? waitFor(what, PROBE_INTERVAL) : List.of();
            case Event.Refused(String why) -> state instanceof State.Starting ? waitFor(why, AFTER_REFUSAL) : List.of();
            case Event.Polling(int engine) -> onPolling(engine, nowMs);
            case Event.Ended(int engine, String error) -> onEnded(engine, error, nowMs);
            case Event.TimeIsUp(int timer) -> onTimeIsUp(timer);
            case Event.Halt() -> halt();
        };
    }

    private List<Effect> begin() {
        if (state instanceof State.Halting(int engine, Next next) && next == Next.STAY_HALTED) {
            state = new State.Halting(engine, Next.BEGIN);
        }
        return state instanceof State.Halted ? probe() : List.of();
    }

    private List<Effect> resnapshot() {
        resnapshotRequested = true;
        return switch (state) {
            case State.Starting(int engine, long _) -> stop(engine, Next.BEGIN);
            case State.Streaming(int engine, long _) -> stop(engine, Next.BEGIN);
            case State.Halting _ -> List.of();
            case State.Halted _ -> List.of(new Effect.ForgetPosition());
            case State.Probing _, State.Missing _, State.BackingOff _ -> probe();
        };
    }

    private List<Effect> probe() {
        state = new State.Probing();
        return List.of(resnapshotRequested ? new Effect.ForgetPosition() : new Effect.Probe());
    }

    private List<Effect> onForgotten() {
        var awaitsProbe = state instanceof State.Probing && resnapshotRequested;
        if (awaitsProbe || state instanceof State.Halted) {
            resnapshotRequested = false;
        }
        return awaitsProbe ? probe() : List.of();
    }

    private List<Effect> start(long nowMs) {
        lastNumber++;
        state = new State.Starting(lastNumber, nowMs);
        return List.of(new Effect.StartEngine(lastNumber));
    }

    private List<Effect> waitFor(String what, Duration delay) {
        lastNumber++;
        state = new State.Missing(lastNumber, what);
        return List.of(new Effect.Schedule(lastNumber, delay));
    }

    private List<Effect> onPolling(int engine, long nowMs) {
        if (state instanceof State.Starting starting && starting.engine() == engine) {
            state = new State.Streaming(engine, nowMs);
        }
        return List.of();
    }

    private List<Effect> onEnded(int engine, String error, long nowMs) {
        return switch (state) {
            case State.Starting starting when starting.engine() == engine -> backOff(error);
            case State.Streaming streaming
            when streaming.engine() == engine -> {
                if (nowMs - streaming.sinceMs() >= STABLE_AFTER.toMillis()) {
                    failuresInARow = 0;
                }
                yield backOff(error);
            }
            case State.Halting halting when halting.engine() == engine -> afterHalt(halting.next());
            case State.Starting _,
                    State.Streaming _,
                    State.Halting _,
                    State.Halted _,
                    State.Probing _,
                    State.Missing _,
                    State.BackingOff _ -> List.of();
        };
    }

    private List<Effect> afterHalt(Next next) {
        return switch (next) {
            case STAY_HALTED -> {
                state = new State.Halted();
                yield resnapshotRequested ? List.of(new Effect.ForgetPosition()) : List.of();
            }
            case BEGIN -> probe();
        };
    }

    private List<Effect> backOff(String error) {
        restarts++;
        lastNumber++;
        var delay = backoff(failuresInARow++);
        state = new State.BackingOff(lastNumber, error);
        return List.of(new Effect.Schedule(lastNumber, delay));
    }

    /// Returns the backoff, which doubles with each failure up to the maximum.
    static Duration backoff(int failuresBefore) {
        var doublings = Math.min(failuresBefore, 10);
        var delay = FIRST_BACKOFF.multipliedBy(1L << doublings);
        return delay.compareTo(LAST_BACKOFF) < 0 ? delay : LAST_BACKOFF;
    }

    private List<Effect> onTimeIsUp(int timer) {
        return switch (state) {
            case State.Missing missing when missing.timer() == timer -> probe();
            case State.BackingOff backingOff when backingOff.timer() == timer -> probe();
            case State.Missing _,
                    State.BackingOff _,
                    State.Starting _,
                    State.Streaming _,
                    State.Halting _,
                    State.Halted _,
                    State.Probing _ -> List.of();
        };
    }

    private List<Effect> halt() {
        resnapshotRequested = false;
        return switch (state) {
            case State.Starting(int engine, long _) -> stop(engine, Next.STAY_HALTED);
            case State.Streaming(int engine, long _) -> stop(engine, Next.STAY_HALTED);
            case State.Halting(int engine, Next _) -> {
                state = new State.Halting(engine, Next.STAY_HALTED);
                yield List.of();
            }
            case State.Halted _, State.Probing _, State.Missing _, State.BackingOff _ -> {
                state = new State.Halted();
                yield List.of();
            }
        };
    }

    private List<Effect> stop(int engine, Next next) {
        failuresInARow = 0;
        state = new State.Halting(engine, next);
        return List.of(new Effect.StopEngine(engine));
    }

    /// The state of a source.
    sealed interface State {
        /// No engine runs until the source is started.
        record Halted() implements State {}

        /// The database's availability and prerequisites are being checked.
        record Probing() implements State {}

        /// A prerequisite of the next engine is missing. A timer triggers the next probe.
        record Missing(int timer, String what) implements State {}

        /// An engine is connecting, and reads a snapshot if necessary.
        record Starting(int engine, long sinceMs) implements State {}

        /// An engine is streaming the WAL.
        record Streaming(int engine, long sinceMs) implements State {}

        /// The last engine failed, and the next one starts after a backoff.
        record BackingOff(int timer, String error) implements State {}

        /// The engine is stopping.
        record Halting(int engine, Next next) implements State {}
    }

    /// The last request that arrived while an engine was stopping.
    enum Next {
        STAY_HALTED,
        BEGIN
    }

    /// An input to the state machine.
    sealed interface Event {
        /// Starts a halted source.
        record Begin() implements Event {}

        /// Stops the source until it is started again.
        record Halt() implements Event {}

        /// Clears the offset, so that the next engine resends every retained row.
        record Resnapshot() implements Event {}

        /// The offset has been cleared.
        record Forgotten() implements Event {}

        /// The database is available and meets the prerequisites.
        record Ready() implements Event {}

        /// A prerequisite is missing, or the offset cannot be cleared; `what` describes the problem.
        record Missing(String what) implements Event {}

        /// The immediate result of {@link Effect.StartEngine} if no engine may run. Leads to the state Missing.
        record Refused(String why) implements Event {}

        /// The engine has begun to poll.
        record Polling(int engine) implements Event {}

        /// The engine's run has ended.
        record Ended(int engine, String error) implements Event {}

        /// A timer has fired.
        record TimeIsUp(int timer) implements Event {}
    }

    /// An action that the caller must execute.
    sealed interface Effect {
        /// Probes the database, and results in {@link Event.Ready} or {@link Event.Missing}.
        record Probe() implements Effect {}

        /// Clears the offset while no engine runs, and results in {@link Event.Forgotten} or {@link
        /// Event.Missing}.
        record ForgetPosition() implements Effect {}

        /// Creates and runs an engine.
        record StartEngine(int engine) implements Effect {}

        /// Stops the engine, and results in {@link Event.Ended} once it has stopped.
        record StopEngine(int engine) implements Effect {}

        /// Schedules {@link Event.TimeIsUp} after `delay`.
        record Schedule(int timer, Duration delay) implements Effect {}
    }
}
