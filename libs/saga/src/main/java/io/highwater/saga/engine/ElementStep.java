package io.highwater.saga.engine;

import io.highwater.saga.engine.Exchange.Ask;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The declaration of a [ForEach] step.
///
/// Applications switch over the sealed [Step], so no subtype can be added. A definition holds an ordinary step instead,
/// with the topics and reply types of `each`, and with this record in place of its command functions.
record ElementStep<D, E>(
        Step<E> each,
        Function<D, ? extends List<? extends E>> list,
        Class<E> elementType,
        int maxConcurrency,
        @Nullable BiFunction<D, List<E>, D> collector)
        implements Function<Ask<D>, Object> {
    /// Leaves space for a participant to store `undo:<name>[9999]` in 64 characters.
    private static final int MAX_NAME_CHARS = 53;

    ElementStep {
        DefinitionValidator.requireName("the name of a step for each element", each.name(), MAX_NAME_CHARS);
        if (!(each instanceof Step.Compensatable<E> || each instanceof Step.Retriable<E>) || of(each).isPresent()) {
            throw new IllegalArgumentException(
                    "%s cannot run for each element: only a compensatable or a retriable step can, without onlyIf and without a ForEach of its own"
                            .formatted(each.name()));
        }
    }

    /// Returns the `ForEach` declaration of a step, or empty for an ordinary step.
    static <D> Optional<ElementStep<D, ?>> of(Step<D> step) {
        return step.kind().sendsCommand() && step.action().command() instanceof ElementStep<D, ?> declared
                ? Optional.of(declared)
                : Optional.empty();
    }

    Step<D> asStep() {
        return each instanceof Step.Compensatable<E> compensatable
                ? Step.compensatable(name(), outlineOf(each.action()), outlineOf(compensatable.compensation()))
                : Step.retriable(name(), outlineOf(each.action()));
    }

    String name() {
        return each.name();
    }

    Exchange<E> exchange(Leg leg) {
        return leg == Leg.ACTION ? each.action() : ((Step.Compensatable<E>) each).compensation();
    }

    List<? extends E> elementsOf(D data) {
        return Objects.requireNonNull(list.apply(data), () -> "the list of %s is null".formatted(name()));
    }

    /// Returns an error message if the list is too long, and otherwise empty.
    Optional<String> whyTooLong(List<?> elements) {
        return elements.size() > ForEach.MAX_ELEMENTS
                ? Optional.of("%s has %s elements, but at most %s are allowed"
                        .formatted(name(), elements.size(), ForEach.MAX_ELEMENTS))
                : Optional.empty();
    }

    @Override
    public Object apply(Ask<D> ask) {
        throw new UnsupportedOperationException("the commands of %s are built from its elements".formatted(name()));
    }

    private Exchange<D> outlineOf(Exchange<E> exchange) {
        return new Exchange<>(
                exchange.topic(), this, exchange.success(), exchange.refusals(), exchange.whyNotSkipped());
    }
}
