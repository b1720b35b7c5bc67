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

/// A step that sends nothing, and waits for a time or for a message from outside. Begin with [Step#waitFor] or
/// [Step#waitUntil].
///
/// The message comes by the routes of replies, or by `Sagas.signal`. Its type alone tells which wait it is for. One
/// that comes early is kept until the wait begins. The first one counts.
///
/// When the message has not come in time, the saga compensates as `TIMED_OUT`; after the pivot it calls an operator.
/// The saga's own [deadline][Timing#deadline] does not run during a wait, and begins anew after it.
///
/// Another message can [move][#movedBy] the end of the wait.
///
/// Thread-safety: immutable.
public final class Wait<D> implements Step<D> {
    /// A hundred years: still a time that a database knows.
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private final String name;
    private final Limit<D> limit;
    private final ReplyTypes<D> messages;
    private final Map<Class<?>, BiFunction<D, Object, D>> moves;
    private final boolean continuesOnTimeout;
    private final boolean skippable;

    /// @param text for people
    /// @param isDuration whether it depends on the beginning, and not on the data
    /// @param end  from the data and the beginning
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

    /// The same, with one more message that makes the saga compensate. Only before the pivot.
    public <M> Wait<D> orRefusal(Class<M> refusal, Function<M, Failure> reason) {
        return new Wait<>(name, limit, messages.withRefusal(refusal, reason), moves, continuesOnTimeout, skippable);
    }

    /// The same, but this message changes the saga's data, as [Exchange#onReply] does.
    public <M> Wait<D> onMessage(Class<M> message, BiFunction<D, M, D> update) {
        return new Wait<>(name, limit, messages.withUpdate(message, update), moves, continuesOnTimeout, skippable);
    }

    /// The same, but each such message changes the saga's data, and the wait goes on until its new time. A time from
    /// the data is read again, also by other waits. A duration begins anew.
    ///
    /// A message that comes early changes the data at once if the saga is in another wait, and otherwise when the
    /// current steps have ended. One that comes after the last wait that it moves is ignored.
    ///
    /// @param update returns the new data, as for [Exchange#onReply]. If several waits name the message, only the
    ///               function of the first one that has not ended is called
    /// @throws IllegalArgumentException when such a message moves this wait already
    public <M> Wait<D> movedBy(Class<M> message, BiFunction<D, M, D> update) {
        if (moves.keySet().stream().anyMatch(type -> ReplyTypes.overlap(type, message))) {
            throw new IllegalArgumentException("%s moves %s twice".formatted(message.getSimpleName(), name));
        }
        var more = new LinkedHashMap<>(moves);
        more.put(message, (data, received) -> update.apply(data, message.cast(received)));
        return new Wait<>(name, limit, messages, more, continuesOnTimeout, skippable);
    }

    /// The same, but the saga goes on when the message has not come in time.
    public Wait<D> continueOnTimeout() {
        return new Wait<>(name, limit, messages, moves, true, skippable);
    }

    /// @deprecated use [#continueOnTimeout()]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public Wait<D> orGoOn() {
        return continueOnTimeout();
    }

    /// The same, but an operator may let the saga go on at once.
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

    /// The type of the message that lets the saga go on; empty when it waits for a time.
    public Optional<Class<?>> message() {
        return Optional.ofNullable(messages.success());
    }

    /// Whether this message [moves][#movedBy] the wait.
    public boolean isMovedBy(Object message) {
        return moves().changesData(message);
    }

    /// From `begin` to a hundred years later, in whole milliseconds.
    Instant end(D data, Instant begin) {
        var end = Objects.requireNonNull(limit.end().apply(data, begin), () -> name + " has no time to wait until");
        var latest = begin.plus(LONGEST);
        return end.isBefore(begin) ? begin : Instant.ofEpochMilli((end.isAfter(latest) ? latest : end).toEpochMilli());
    }

    String limit() {
        return limit.text();
    }

    ReplyTypes<D> messages() {
        return messages;
    }

    /// None of them ends the wait.
    ReplyTypes<D> moves() {
        return new ReplyTypes<>(null, Map.of(), moves);
    }

    /// The types of the messages that end or move it.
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
