package io.highwater.saga.internal.registry;

import io.highwater.outbox.schema.SetupException;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.store.SagaViews;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.BadSqlGrammarException;

/// Checks at startup that the sagas that have not ended can continue under this instance's definitions.
public final class StrandedSagaCheck {
    private static final Logger LOG = LoggerFactory.getLogger(StrandedSagaCheck.class);

    private final SagaDefinitionRegistry definitions;
    private final SagaViews views;

    public StrandedSagaCheck(SagaDefinitionRegistry definitions, SagaViews views) {
        this.definitions = definitions;
        this.views = views;
    }

    /// @param allowed whether stranded sagas are only logged
    /// @param flawOfElements checks the stored elements; called only if the sagas themselves can be read
    /// @throws SetupException if a saga would be stranded, and that is not allowed
    public void check(boolean allowed, Supplier<Optional<String>> flawOfElements) {
        var flaws =
                cohorts().stream().flatMap(cohort -> flawOf(cohort).stream()).toList();
        if (flaws.isEmpty()) { // The oldest saga may have no value in a field that was renamed.
            flaws = views.cohortsByField().stream()
                    .flatMap(cohort -> flawOf(cohort).stream())
                    .limit(1)
                    .toList();
        }
        if (flaws.isEmpty()) {
            flaws = flawOfElements.get().stream().toList();
        }
        if (flaws.isEmpty()) {
            return;
        }
        var what = String.join("; and ", flaws);
        if (!allowed) {
            throw new SetupException("This start would strand %s.".formatted(what));
        }
        LOG.atError().log("stranded: {}", what);
    }

    private List<SagaViews.Cohort> cohorts() {
        try {
            return views.cohorts();
        } catch (BadSqlGrammarException e) {
            throw new SetupException(
                    "The table saga_instance cannot be read: grant access to it, and apply %s."
                            .formatted(String.join(" and ", SagaStore.SCHEMA.scripts())),
                    e);
        }
    }

    private Optional<String> flawOf(SagaViews.Cohort cohort) {
        try {
            definitions.read(cohort.oldest(), definitions.toRun(cohort.oldest()));
            return Optional.empty();
        } catch (StrandedSagaException e) {
            return Optional.of(e.of(cohort.count()));
        }
    }
}
