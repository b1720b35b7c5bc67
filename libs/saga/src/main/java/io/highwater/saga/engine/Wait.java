package io.highwater.saga.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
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
/// Thread-safety: immutable.
public final class Wait<D> implements Step<D> {
    /// A hundred years: still a time that a database knows.
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private final String name;
    private final Limit<D> limit;
    private final ReplyTypes<D> messages;
    private final boolean continuesOnTimeout;
    private final boolean skippable;

    /// @param text for people
    /// @param end  from the data and the beginning
    record Limit<D>(String text, BiFunction<D, Instant, Instant> end) {
        static <D> Limit<D> after(Duration time) {
            if (time.isNegative() || time.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException(
                        "a wait lasts from 0 to %s days, not %s".formatted(LONGEST.toDays(), time));
            }
            var text = time.equals(Duration.ofDays(time.toDays()))
                    ? time.toDays() + "d"
                    : time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
            return new Limit<>("after " + text, (data, begin) -> begin.plus(time));
        }

        static <D> Limit<D> at(Function<D, Instant> time) {
            return new Limit<>("at its time", (data, begin) -> time.apply(data));
        }
    }

    Wait(String name, Limit<D> limit, @Nullable Class<?> message) {
        this(name, limit, ReplyTypes.of(message), message == null, false);
    }

    private Wait(String name, Limit<D> limit, ReplyTypes<D> messages, boolean continuesOnTimeout, boolean skippable) {
        this.name = name;
        this.limit = limit;
        this.messages = messages;
        this.continuesOnTimeout = continuesOnTimeout;
        this.skippable = skippable;
    }

    /// The same, with one more message that makes the saga compensate. Only before the pivot.
    public <M> Wait<D> orRefusal(Class<M> refusal, Function<M, Failure> reason) {
        return new Wait<>(name, limit, messages.withRefusal(refusal, reason), continuesOnTimeout, skippable);
    }

    /// The same, but this message changes the saga's data, as [Exchange#onReply] does.
    public <M> Wait<D> onMessage(Class<M> message, BiFunction<D, M, D> update) {
        return new Wait<>(name, limit, messages.withUpdate(message, update), continuesOnTimeout, skippable);
    }

    /// The same, but the saga goes on when the message has not come in time.
    public Wait<D> continueOnTimeout() {
        return new Wait<>(name, limit, messages, true, skippable);
    }

    /// @deprecated use [#continueOnTimeout()]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public Wait<D> orGoOn() {
        return continueOnTimeout();
    }

    /// The same, but an operator may let the saga go on at once.
    public Wait<D> skippable() {
        return new Wait<>(name, limit, messages, continuesOnTimeout, true);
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

    boolean continuesOnTimeout() {
        return continuesOnTimeout;
    }

    boolean isSkippable() {
        return skippable;
    }
}
