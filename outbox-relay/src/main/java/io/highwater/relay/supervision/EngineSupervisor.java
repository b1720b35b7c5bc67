package io.highwater.relay.supervision;

import java.time.Duration;
import java.util.List;

/// Keeps an engine running for one source. An engine runs once, so every failure leads to a new one.
/// Pure: events in, effects out; no clock, no threads, no database.
///
/// ```
///            Begin, Resume                 Ready                 Polling
///   Halted ───────────────▶ Probing ────────────────▶ Starting ──────────▶ Streaming
///     ▲                     ▲  │  ▲                       │                    │
///     │ Ended        TimeIsUp  │  │ TimeIsUp              │ Ended              │ Ended
///     │                     │  ▼  │                       ▼                    ▼
///   Halting                Missing └──────────────────── BackingOff ◀──────────┘
///     ▲
///     └── Halt or Resnapshot while an engine runs (from Starting, Streaming)
/// ```
///
/// Without an engine, Halt leads straight to Halted and Resnapshot straight to Probing. What is requested while an
/// engine is stopping is remembered, and the last request wins.
///
/// A resnapshot is requested until the position is forgotten. No engine runs before that: it would go on at the old
/// position as if nothing had been asked. Only Halt cancels it.
///
/// Timers and engines are numbered, and an event of an older one changes nothing.
///
/// Thread-safety: none; owned by the source's loop.
final class EngineSupervisor {
    /// Between two probes for a database or a publication that is not there yet.
    static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);

    static final Duration FIRST_BACKOFF = Duration.ofMillis(500);
    static final Duration LAST_BACKOFF = Duration.ofSeconds(10);

    /// An engine that streamed for this long starts again with the shortest backoff.
    static final Duration STABLE_AFTER = Duration.ofMinutes(1);

    /// The backoff is then longer than a standby's probe takes.
    private static final int FAILURES_BEFORE_HANDOVER = 4;

    /// Each attempt reads the positions in the cluster.
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(5);

    private State state = new State.Halted();
    private int lastNumber;
    private int failuresInARow;
    private int restarts;
    private boolean resnapshotRequested;

    State state() {
        return state;
    }

    /// How many engines ended without being told to.
    int restarts() {
        return restarts;
    }

    /// The lease is kept from one engine to the next, but not where a standby might do better.
    boolean wantsLease() {
        return switch (state) {
            case State.Halted _, State.Missing _ -> false;
            case State.BackingOff _ -> failuresInARow < FAILURES_BEFORE_HANDOVER;
            case State.Probing _, State.Starting _, State.Streaming _, State.Halting _ -> true;
        };
    }

    /// Takes one event and returns what the shell must do, in this order.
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
            case State.Halting(int engine, Next _) -> {
                state = new State.Halting(engine, Next.BEGIN);
                yield List.of();
            }
            case State.Halted _, State.Probing _, State.Missing _, State.BackingOff _ -> probe();
        };
    }

    private List<Effect> probe() {
        state = new State.Probing();
        return List.of(resnapshotRequested ? new Effect.ForgetPosition() : new Effect.Probe());
    }

    private List<Effect> onForgotten() {
        if (!(state instanceof State.Probing) || !resnapshotRequested) {
            return List.of();
        }
        resnapshotRequested = false;
        return probe();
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
                yield List.of();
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

    /// Doubles from the first to the last.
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

    /// Where a source is.
    sealed interface State {
        /// Nothing runs, and nothing will until it is begun.
        record Halted() implements State {}

        /// The database is asked whether it is there and prepared.
        record Probing() implements State {}

        /// Something that the next engine needs is missing; it is probed again.
        record Missing(int timer, String what) implements State {}

        /// An engine connects, and reads a snapshot if it must.
        record Starting(int engine, long sinceMs) implements State {}

        /// An engine follows the write-ahead log.
        record Streaming(int engine, long sinceMs) implements State {}

        /// The last engine failed; the next one waits.
        record BackingOff(int timer, String error) implements State {}

        /// The engine was told to stop and has not ended yet.
        record Halting(int engine, Next next) implements State {}
    }

    /// What was last requested while an engine was stopping.
    enum Next {
        STAY_HALTED,
        BEGIN
    }

    /// What happens to a source.
    sealed interface Event {
        /// Run, if halted.
        record Begin() implements Event {}

        /// Stop, and stay stopped.
        record Halt() implements Event {}

        /// Forget the position and begin anew, which sends every kept row once more.
        record Resnapshot() implements Event {}

        /// The position is removed.
        record Forgotten() implements Event {}

        /// The database is there and prepared.
        record Ready() implements Event {}

        /// It is not, or the position cannot be removed; `what` says what is missing.
        record Missing(String what) implements Event {}

        /// The immediate answer to {@link Effect.StartEngine} if no engine may run. It leads to Missing.
        record Refused(String why) implements Event {}

        /// The engine has begun to poll.
        record Polling(int engine) implements Event {}

        /// The engine's run is over.
        record Ended(int engine, String error) implements Event {}

        /// A scheduled time has come.
        record TimeIsUp(int timer) implements Event {}
    }

    /// What the shell does.
    sealed interface Effect {
        /// Ask the database; answer with {@link Event.Ready} or {@link Event.Missing}.
        record Probe() implements Effect {}

        /// Remove the position; no engine runs. Answer with {@link Event.Forgotten} or {@link Event.Missing}.
        record ForgetPosition() implements Effect {}

        /// Make an engine and run it.
        record StartEngine(int engine) implements Effect {}

        /// Stop that engine; answer with {@link Event.Ended} when it has.
        record StopEngine(int engine) implements Effect {}

        /// Answer with {@link Event.TimeIsUp} after `delay`.
        record Schedule(int timer, Duration delay) implements Effect {}
    }
}
