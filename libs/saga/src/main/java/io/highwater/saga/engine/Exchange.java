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

/// A command and its possible replies. Begin with [#ask].
///
/// @param topic         where the command goes
/// @param command       builds the command; must give an equal one each time, because a command may be sent again
/// @param success       type of the reply that means done
/// @param refusals      types of the replies that mean "not done, and nothing was changed", with the reason to give
/// @param whyNotSkipped what an operator is told who wants to go on without the reply; empty when that is allowed
/// @param updates       how replies of these types change the saga's data
/// @param withoutReply  builds the command of a compensation whose action has not replied; null to use `command`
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

    /// One whose replies leave the data as it is.
    public Exchange(
            String topic,
            Function<Ask<D>, Object> command,
            Class<?> success,
            Map<Class<?>, Function<Object, Failure>> refusals,
            String whyNotSkipped) {
        this(topic, command, success, refusals, whyNotSkipped, Map.of(), null);
    }

    /// What a command is built from; `failure` is the reason when the saga compensates, else [Failure#NONE].
    public record Ask<D>(Saga<D> saga, Failure failure) {
        public UUID sagaId() {
            return saga.id();
        }

        public D data() {
            return saga.data();
        }

        /// In a [ForEach], the place of the element in its list, from 0.
        ///
        /// @throws IllegalStateException in any other step
        public int index() {
            return saga.index();
        }
    }

    /// Sends what `command` builds to `topic`, until a `success` comes back. Operators cannot skip it.
    public static <D> Exchange<D> ask(String topic, Function<Ask<D>, Object> command, Class<?> success) {
        return new Exchange<>(topic, command, success, Map.of(), NOT_SKIPPABLE);
    }

    /// The same, with one more reply that is a refusal.
    public <R> Exchange<D> orRefusal(Class<R> refusal, Function<R, Failure> reason) {
        return with(replies().withRefusal(refusal, reason));
    }

    /// The same, but this reply changes the data for later steps and for compensations. Steps beside this one do not
    /// see the change, so their commands stay equal when they are sent again. A skipped step changes nothing.
    ///
    /// @param reply  the success, or a refusal that was named before
    /// @param update returns the new data. It gets copies that it may change, and has no other effects:
    ///               it may be called several times
    public <R> Exchange<D> onReply(Class<R> reply, BiFunction<D, R, D> update) {
        return with(replies().withUpdate(reply, update));
    }

    /// For the compensation of an action whose success changes the data: what to send when that reply has not come.
    /// The action has timed out or was skipped, or the saga has begun to compensate meanwhile. It may have taken
    /// effect, or still do so.
    public Exchange<D> orWithoutReply(Function<Ask<D>, Object> otherCommand) {
        return new Exchange<>(topic, command, success, refusals, whyNotSkipped, updates, otherCommand);
    }

    /// The same, but an operator who has done it by hand may go on without the reply.
    public Exchange<D> skippable() {
        return new Exchange<>(topic, command, success, refusals, "", updates, withoutReply);
    }

    /// The same, with a reason for operators why it cannot be skipped.
    ///
    /// @param why follows the name of the step: `is the only record of the booking`
    public Exchange<D> notSkippable(String why) {
        if (why.isBlank()) {
            throw new IllegalArgumentException("say why the command to %s cannot be skipped".formatted(topic));
        }
        return new Exchange<>(topic, command, success, refusals, why, updates, withoutReply);
    }

    /// The success, then the refusals.
    public Set<Class<?>> replyTypes() {
        return replies().types();
    }

    /// @param hasReply false for a compensation, if no reply to its action has changed the data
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
