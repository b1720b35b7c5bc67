package io.highwater.saga.engine;

import io.highwater.saga.engine.Exchange.Ask;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.internal.ElementName;
import io.highwater.saga.engine.internal.ElementValues;
import io.highwater.saga.engine.internal.ElementValues.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// Handles the elements of one [ForEach] step: selects the next ones, builds their commands, and applies their replies.
/// The rest of the engine treats an element as a step that runs in parallel with others.
///
/// Lives for one call; not thread-safe.
record ElementHandler<D, E>(DecisionBuilder<D> decision, ElementStep<D, E> step) {
    /// Returns the handler for the name of a `ForEach` step or of one of its elements; empty for other steps.
    static <D> Optional<ElementHandler<D, ?>> of(DecisionBuilder<D> decision, String name) {
        var definition = decision.definition();
        return definition.elementStep(definition.stepName(name)).map(step -> new ElementHandler<>(decision, step));
    }

    /// Returns an error message if the list is too long; empty if it is not, or cannot be computed yet.
    Optional<String> whyTooLong() {
        try {
            var data = decision.data();
            return decision.definition().step(step.name()).orElseThrow().appliesTo(data)
                    ? step.whyTooLong(step.elementsOf(data))
                    : Optional.empty();
        } catch (RuntimeException e) { // Earlier steps may fill in the data. If not, the step fails later.
            return Optional.empty();
        }
    }

    /// Reads the elements from the data, and returns whether there are any. Propagates the function's exceptions.
    ///
    /// @throws IllegalArgumentException if there are too many elements, or one cannot be stored
    boolean readList() {
        var given = step.elementsOf(decision.data());
        step.whyTooLong(given).ifPresent(why -> {
            throw new IllegalArgumentException(why);
        });
        var copies = given.stream().map(this::copyOf).toList();
        if (!copies.isEmpty()) {
            statuses().addUpTo(copies.size() - 1, StepStatus.PENDING);
            store(ElementValues.of(copies));
        }
        return !copies.isEmpty();
    }

    /// Returns the elements that may begin this leg. Compensation runs backwards, to block those in flight first.
    List<String> next(Leg leg) {
        var candidates = leg == Leg.ACTION
                ? statuses().ascending(StepStatus.PENDING::equals)
                : statuses().descending(ElementHandler::needsCompensation);
        return candidates
                .mapToObj(index -> new ElementName(step.name(), index).toString())
                .filter(name -> decision.awaited(name).isEmpty())
                .limit(Math.max(0, step.maxConcurrency() - awaitedCount()))
                .toList();
    }

    /// Updates the step's own status after an element has ended and the next ones have begun.
    void markProgress(Leg leg) {
        decision.markBegun(leg, step.name()); // A skipped element may never have been sent.
        if (awaitedCount() == 0) {
            decision.mark(step.name(), leg == Leg.ACTION ? StepStatus.SUCCEEDED : StepStatus.COMPENSATED);
        }
    }

    Object command(Leg leg, int index) {
        var element = values().get(index);
        var saga = decision.saga().forElement(index, copyOf(element.value()));
        return step.exchange(leg).build(new Ask<>(saga, decision.failure()), leg == Leg.ACTION || element.hasReply());
    }

    /// Applies a reply to its element. Propagates exceptions from the reply's update function.
    void update(Leg leg, int index, Object reply) {
        var replies = step.exchange(leg).replies();
        if (replies.changesData(reply)) {
            var element = values().get(index);
            var value =
                    replies.dataAfter(copyOf(element.value()), decision.copier().copyMessage(reply));
            store(values().with(index, new Element(copyOf(value), element.hasReply() || leg == Leg.ACTION)));
        }
    }

    /// Writes the elements back into the saga's data when this leg of their stage ends.
    ///
    /// @param turnsBack whether the saga compensates; if so, an exception from the collector is only recorded
    void collect(Leg leg, boolean turnsBack) {
        // The data may not be loaded yet. Load it here, so that a failure is not attributed to the collector.
        var data = decision.data();
        var collector = step.collector();
        if (collector == null
                || statuses().count() == 0
                || (leg == Leg.COMPENSATION && step.exchange(leg).updates().isEmpty())) {
            return;
        }
        var values = values().values();
        Runnable update = () -> {
            var elements = values.stream().map(this::copyOf).collect(Collectors.toCollection(ArrayList::new));
            var changed = Objects.requireNonNull(collector.apply(data, elements), "a saga's data must not be null");
            decision.change(decision.saga().withData(decision.copyOf(changed)));
            decision.note(What.DATA_CHANGED, step.name(), "the elements of " + step.name());
        };
        if (turnsBack) {
            decision.succeeds(step.name(), () -> "the elements are not collected", update);
        } else {
            update.run();
        }
    }

    private long awaitedCount() {
        var prefix = step.name() + "[";
        return decision.awaited().stream()
                .filter(awaited -> awaited.step().startsWith(prefix))
                .count();
    }

    private static boolean needsCompensation(StepStatus status) {
        return status.leavesTraces() && status != StepStatus.COMPENSATING;
    }

    private ElementStatuses statuses() {
        return decision.statuses().elementsOf(step.name());
    }

    private ElementValues values() {
        return decision.saga().elements(step.name());
    }

    private void store(ElementValues values) {
        decision.change(decision.saga().withElements(step.name(), values));
    }

    private E copyOf(Object value) {
        Objects.requireNonNull(value, () -> "an element of %s is null".formatted(step.name()));
        return decision.copier()
                .copyElement(step.elementType(), step.elementType().cast(value));
    }
}
