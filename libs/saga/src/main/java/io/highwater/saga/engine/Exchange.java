package io.highwater.saga.engine;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A command and its possible replies. Create one with [#ask].
///
/// @param topic the topic to which the command is sent
/// @param command builds the command; must return an equal command each time, because it may be resent
/// @param success the type of the success reply
/// @param refusals the reply types that mean "not done, and nothing changed", each with a function for the reason
/// @param whyNotSkipped the explanation for an operator who tries to skip the step; empty if skipping is allowed
/// @param updates the functions with which replies change the saga's data, by reply type
/// @param withoutReply builds the command of a compensation whose action has no reply; null to use `command`
public record Exchange<D>(
        String topic,
        Function<Ask<D>, Object> command,
        Class<?> success,
        Map<Class<?>, Function<Object, Failure>> refusals,
        String whyNotSkipped,
        Map<Class<?>, BiFunction<D, Object, D>> updates,
        @Nullable Function<Ask<D>, Object> withoutReply) {
    static final String NOT_SKIPPABLE = "is not declared skippable";

    public Exchange {
        refusals = Collections.unmodifiableMap(new LinkedHashMap<>(refusals));
        updates = Collections.unmodifiableMap(new LinkedHashMap<>(updates));
        new ReplyTypes<>(success, refusals, updates).requireDistinctMeanings();
    }

    /// Creates an exchange whose replies do not change the saga's data.
    public Exchange(
            String topic,
            Function<Ask<D>, Object> command,
            Class<?> success,
            Map<Class<?>, Function<Object, Failure>> refusals,
            String whyNotSkipped) {
        this(topic, command, success, refusals, whyNotSkipped, Map.of(), null);
    }

    /// The input for building a command. `failure` is the reason for compensating, or else [Failure#NONE].
    public record Ask<D>(Saga<D> saga, Failure failure) {
        public UUID sagaId() {
            return saga.id();
        }

        public D data() {
            return saga.data();
        }

        /// Returns the zero-based index of the element in a [ForEach] step.
        ///
        /// @throws IllegalStateException in any other step
        public int index() {
            return saga.index();
        }
    }

    /// Creates an exchange that sends a command to `topic` and awaits a `success` reply. It is not skippable.
    public static <D> Exchange<D> ask(String topic, Function<Ask<D>, Object> command, Class<?> success) {
        return new Exchange<>(topic, command, success, Map.of(), NOT_SKIPPABLE);
    }

    /// Returns a copy that also treats replies of this type as a refusal.
    public <R> Exchange<D> orRefusal(Class<R> refusal, Function<R, Failure> reason) {
        return with(replies().withRefusal(refusal, reason));
    }

    /// Returns a copy in which this reply changes the data for later steps and compensations. Parallel steps do not
    /// see the change, so their commands stay equal when they are resent. A skipped step changes nothing.
    ///
    /// @param reply the success type, or a refusal type that was already declared
    /// @param update returns the new data. It receives copies that it may modify, and must have no other side
    ///     effects, because it may be called several times
    public <R> Exchange<D> onReply(Class<R> reply, BiFunction<D, R, D> update) {
        return with(replies().withUpdate(reply, update));
    }

    /// Returns a copy of this compensation that sends another command if the action's success reply, which changes
    /// the data, has not arrived. In that case the action timed out, was skipped, or was still in flight when the
    /// saga began to compensate. It may have taken effect, or may still do so.
    public Exchange<D> orWithoutReply(Function<Ask<D>, Object> otherCommand) {
        return new Exchange<>(topic, command, success, refusals, whyNotSkipped, updates, otherCommand);
    }

    /// Returns a copy that an operator may skip without a reply, after doing the work manually. The command
    /// is then withdrawn.
    public Exchange<D> skippable() {
        return new Exchange<>(topic, command, success, refusals, "", updates, withoutReply);
    }

    /// Returns a copy that cannot be skipped, with an explanation for operators.
    ///
    /// @param why the text that follows the step's name, such as `is the only record of the booking`
    public Exchange<D> notSkippable(String why) {
        if (why.isBlank()) {
            throw new IllegalArgumentException("say why the command to %s cannot be skipped".formatted(topic));
        }
        return new Exchange<>(topic, command, success, refusals, why, updates, withoutReply);
    }

    /// Returns the success type, followed by the refusal types.
    public Set<Class<?>> replyTypes() {
        return replies().types();
    }

    /// @param hasReply false for a compensation if no reply to its action has changed the data
    Object build(Ask<D> ask, boolean hasReply) {
        var function = hasReply || withoutReply == null ? command : withoutReply;
        return Objects.requireNonNull(function.apply(ask), "a command must not be null");
    }

    boolean canBeRefused() {
        return !refusals.isEmpty();
    }

    ReplyTypes<D> replies() {
        return new ReplyTypes<>(success, refusals, updates);
    }

    private Exchange<D> with(ReplyTypes<D> replies) {
        return new Exchange<>(
                topic, command, success, replies.refusals(), whyNotSkipped, replies.updates(), withoutReply);
    }
}
