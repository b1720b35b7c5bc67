package io.highwater.saga.engine;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/// A command and its possible replies. Begin with [#ask].
///
/// @param topic         where the command goes
/// @param command       builds the command; must give an equal one each time, because a command may be sent again
/// @param success       type of the reply that means done
/// @param refusals      types of the replies that mean "not done, and nothing was changed", with the reason to give
/// @param whyNotSkipped what an operator is told who wants to go on without the reply; empty when that is allowed
public record Exchange<D>(
        String topic,
        Function<Ask<D>, Object> command,
        Class<?> success,
        Map<Class<?>, Function<Object, Failure>> refusals,
        String whyNotSkipped) {
    public Exchange {
        refusals = Collections.unmodifiableMap(new LinkedHashMap<>(refusals));
        if (refusals.keySet().stream().anyMatch(success::isAssignableFrom)) {
            throw new IllegalArgumentException(
                    "%s cannot be both the success and a refusal".formatted(success.getSimpleName()));
        }
    }

    /// What a command is built from; `failure` is the reason when the saga compensates, else [Failure#NONE].
    public record Ask<D>(Saga<D> saga, Failure failure) {
        public UUID sagaId() {
            return saga.id();
        }

        public D data() {
            return saga.data();
        }
    }

    /// Sends what `command` builds to `topic`, until a `success` comes back. Operators cannot skip it.
    public static <D> Exchange<D> ask(String topic, Function<Ask<D>, Object> command, Class<?> success) {
        return new Exchange<>(topic, command, success, Map.of(), "is not declared skippable");
    }

    /// The same, with one more reply that is a refusal.
    public <R> Exchange<D> orRefusal(Class<R> refusal, Function<R, Failure> reason) {
        var more = new LinkedHashMap<>(refusals);
        more.put(refusal, reply -> reason.apply(refusal.cast(reply)));
        return new Exchange<>(topic, command, success, more, whyNotSkipped);
    }

    /// The same, but an operator who has done it by hand may go on without the reply.
    public Exchange<D> skippable() {
        return new Exchange<>(topic, command, success, refusals, "");
    }

    /// The same, with a reason for operators why it cannot be skipped.
    ///
    /// @param why follows the name of the step: `is the only record of the booking`
    public Exchange<D> notSkippable(String why) {
        if (why.isBlank()) {
            throw new IllegalArgumentException("say why the command to %s cannot be skipped".formatted(topic));
        }
        return new Exchange<>(topic, command, success, refusals, why);
    }

    /// The success, then the refusals.
    public Set<Class<?>> replyTypes() {
        var types = new LinkedHashSet<Class<?>>();
        types.add(success);
        types.addAll(refusals.keySet());
        return types;
    }

    boolean canBeRefused() {
        return !refusals.isEmpty();
    }

    boolean takes(Object reply) {
        return success.isInstance(reply) || refusals.keySet().stream().anyMatch(type -> type.isInstance(reply));
    }

    /// Never [Failure#NONE], which would let a compensated saga end as completed.
    Optional<Failure> refusal(Object reply) {
        return refusals.entrySet().stream()
                .filter(refusal -> refusal.getKey().isInstance(reply))
                .findFirst()
                .map(refusal -> refusal.getValue().apply(reply))
                .map(failure -> failure.isNone() ? new Failure(Failure.REFUSED, "") : failure);
    }
}
