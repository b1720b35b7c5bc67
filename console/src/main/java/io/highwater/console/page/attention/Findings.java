package io.highwater.console.page.attention;

import io.highwater.console.deadletter.DeadLetters;
import io.highwater.console.flow.Diagnosis;
import io.highwater.console.flow.RootCause;
import io.highwater.console.kafka.Cluster;
import io.highwater.console.kafka.group.Groups;
import io.highwater.console.reading.Reading;
import io.highwater.console.saga.Saga;
import io.highwater.console.saga.SagaLists;
import io.highwater.console.service.RelayClient;
import java.util.List;
import java.util.function.ToLongFunction;

/// The contents of the attention page. Each kind of finding is read independently.
record Findings(
        SagaLists.Merged<Saga> sagas,
        List<FindingSource.Finding> further,
        Reading<RelayClient.Quarantine> quarantine,
        Reading<DeadLetters.Waiting> letters,
        Reading<Groups.Lagging> lagging,
        Reading<Cluster> cluster,
        List<ServiceWait> waits,
        Diagnosis diagnosis) {
    /// A saga and the root causes that stall its step.
    record Stuck(Saga saga, List<RootCause> stops) {}

    List<Stuck> stuck() {
        return sagas.items().stream()
                .filter(saga -> saga.awaiting() != null)
                .map(saga -> new Stuck(saga, diagnosis.ofStep(saga)))
                .toList();
    }

    List<Object> explained() {
        return further.stream().map(finding -> finding.explainedBy(diagnosis)).toList();
    }

    /// Returns the number of listed items. Under-replicated partitions count once per cause, and waits only
    /// if no stopped link explains them.
    long count() {
        return diagnosis.stops().size()
                + diagnosis.losses().size()
                + (diagnosis.stops().isEmpty() ? waits.size() : 0)
                + sagas.items().size()
                + further.stream().mapToLong(FindingSource.Finding::count).sum()
                + count(quarantine, RelayClient.Quarantine::count)
                + count(letters, DeadLetters.Waiting::total)
                + count(lagging, found -> found.groups().total())
                + count(
                        cluster,
                        found -> found.shortages().size() + found.lowDisks().size());
    }

    private static <T> long count(Reading<T> reading, ToLongFunction<T> size) {
        T content = reading.content();
        return content == null ? 0 : size.applyAsLong(content);
    }
}
