package io.highwater.saga.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A step that sends nothing, and waits for a time or for an external message (a signal). Create one with
/// [Step#waitFor] or [Step#waitUntil].
///
/// The message arrives through the reply routes or `Sagas.signal`. Its type alone identifies the wait. An early message
/// is kept until the wait begins. Only the first message is applied.
///
/// If the message does not arrive in time, the saga compensates as `TIMED_OUT`, or after the pivot escalates to an
/// operator. The saga's own [deadline][Timing#deadline] does not run during a wait, and restarts after it.
///
/// Another message can [move][#movedBy] the end of the wait.
///
/// Thread-safety: immutable.
public final class Wait<D> implements Step<D> {
    /// The longest wait: a hundred years, which keeps its end within the database's timestamp range.
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private final String name;
    private final Limit<D> limit;
    private final ReplyTypes<D> messages;
    private final Map<Class<?>, BiFunction<D, Object, D>> moves;
    private final boolean continuesOnTimeout;
    private final boolean skippable;

    /// @param text a description for diagrams
    /// @param isDuration whether the end depends on the wait's start time rather than on the data
    /// @param end computes the end from the data and the wait's start time
    record Limit<D>(String text, boolean isDuration, BiFunction<D, Instant, Instant> end) {
        static <D> Limit<D> after(Duration time) {
            if (time.isNegative() || time.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException(
                        "a wait lasts from 0 to %s days, not %s".formatted(LONGEST.toDays(), time));
            }
            var text = time.equals(Duration.ofDays(time.toDays()))
                    ? time.toDays() + "d"
                    : time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
            return new Limit<>("after " + text, true, (data, begin) -> begin.plus(time));
        }

        static <D> Limit<D> at(Function<D, Instant> time) {
            return new Limit<>("at its time", false, (data, begin) -> time.apply(data));
        }
    }

    Wait(String name, Limit<D> limit, @Nullable Class<?> message) {
        this(name, limit, ReplyTypes.of(message), Map.of(), message == null, false);
    }

    private Wait(
            String name,
            Limit<D> limit,
            ReplyTypes<D> messages,
            Map<Class<?>, BiFunction<D, Object, D>> moves,
            boolean continuesOnTimeout,
            boolean skippable) {
        this.name = name;
        this.limit = limit;
        this.messages = messages;
        this.moves = moves;
        this.continuesOnTimeout = continuesOnTimeout;
        this.skippable = skippable;
    }

    /// Returns a copy in which a message of this type makes the saga compensate. Only allowed before the pivot.
    public <M> Wait<D> orRefusal(Class<M> refusal, Function<M, Failure> reason) {
        return new Wait<>(name, limit, messages.withRefusal(refusal, reason), moves, continuesOnTimeout, skippable);
    }

    /// Returns a copy in which this message changes the saga's data, as for [Exchange#onReply].
    public <M> Wait<D> onMessage(Class<M> message, BiFunction<D, M, D> update) {
        return new Wait<>(name, limit, messages.withUpdate(message, update), moves, continuesOnTimeout, skippable);
    }

    /// Returns a copy in which each such message changes the saga's data and reschedules the wait. An end time that
    /// comes from the data is recomputed, also by other waits. A duration restarts.
    ///
    /// An early message changes the data at once if the saga is in another wait, and otherwise when the current
    /// steps have ended. A message that arrives after the last wait that it moves is ignored.
    ///
    /// @param update returns the new data, as for [Exchange#onReply]. If several waits declare the message, only
    ///     the function of the first one that has not ended is called
    /// @throws IllegalArgumentException if such a message already moves this wait
    public <M> Wait<D> movedBy(Class<M> message, BiFunction<D, M, D> update) {
        if (moves.keySet().stream().anyMatch(type -> ReplyTypes.overlap(type, message))) {
            throw new IllegalArgumentException("%s moves %s twice".formatted(message.getSimpleName(), name));
        }
        var more = new LinkedHashMap<>(moves);
        more.put(message, (data, received) -> update.apply(data, message.cast(received)));
        return new Wait<>(name, limit, messages, more, continuesOnTimeout, skippable);
    }

    /// Returns a copy in which the saga continues if the message does not arrive in time.
    public Wait<D> continueOnTimeout() {
        return new Wait<>(name, limit, messages, moves, true, skippable);
    }

    /// Returns a copy that an operator may skip, so that the saga continues at once.
    public Wait<D> skippable() {
        return new Wait<>(name, limit, messages, moves, continuesOnTimeout, true);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public StepKind kind() {
        return StepKind.WAIT;
    }

    /// Returns the type of the awaited message, or empty if the step only waits for a time.
    public Optional<Class<?>> message() {
        return Optional.ofNullable(messages.success());
    }

    /// Whether this message [moves][#movedBy] the wait.
    public boolean isMovedBy(Object message) {
        return moves().changesData(message);
    }

    /// Returns the end time in whole milliseconds, clamped to between `begin` and a hundred years later.
    Instant end(D data, Instant begin) {
        var end = Objects.requireNonNull(
                limit.end().apply(data, begin), () -> name + " has no end time: its time function returned null");
        var latest = begin.plus(LONGEST);
        return end.isBefore(begin) ? begin : Instant.ofEpochMilli((end.isAfter(latest) ? latest : end).toEpochMilli());
    }

    String limit() {
        return limit.text();
    }

    ReplyTypes<D> messages() {
        return messages;
    }

    /// Returns the message types that move the wait, with their updates. None of them ends the wait.
    ReplyTypes<D> moves() {
        return new ReplyTypes<>(null, Map.of(), moves);
    }

    /// Returns the types of the messages that end or move the wait.
    Set<Class<?>> signalTypes() {
        var types = messages.types();
        types.addAll(moves.keySet());
        return types;
    }

    boolean isDuration() {
        return limit.isDuration();
    }

    boolean continuesOnTimeout() {
        return continuesOnTimeout;
    }

    boolean isSkippable() {
        return skippable;
    }
}
