package io.highwater.console.page.attention;

import io.highwater.console.flow.Diagnosis;
import io.highwater.console.flow.RootCause;
import io.highwater.console.kafka.Cluster;
import io.highwater.console.kafka.group.Groups;
import io.highwater.console.reading.Reading;
import io.highwater.console.shop.NotificationClient;
import io.highwater.console.shop.Order;
import io.highwater.console.shop.RelayClient;
import io.highwater.console.shop.Saga;
import io.highwater.console.shop.SagaClient;
import java.util.List;
import java.util.function.ToLongFunction;

/// Everything that needs attention, each kind from its own source.
record Findings(
        Reading<SagaClient.Found> sagas,
        Reading<List<Order>> unstarted,
        Reading<RelayClient.Quarantine> quarantine,
        Reading<DeadLetters.Waiting> letters,
        Reading<NotificationClient.Page> parked,
        Reading<Groups.Lagging> lagging,
        Reading<Cluster> cluster,
        Diagnosis diagnosis) {
    /// A saga with what stops its step.
    record Stuck(Saga saga, List<RootCause> stops) {}

    List<Stuck> stuck() {
        return sagas.orElse(new SagaClient.Found(List.of(), false)).items().stream()
                .filter(saga -> saga.awaiting() != null)
                .map(saga -> new Stuck(
                        saga, saga.awaitedService() == null ? List.of() : diagnosis.ofStep(saga.awaitedService())))
                .toList();
    }

    /// Of the things that the page lists. Partitions that lack replicas count once for each cause.
    long count() {
        return diagnosis.stops().size()
                + diagnosis.losses().size()
                + count(sagas, found -> found.items().size())
                + count(unstarted, List::size)
                + count(quarantine, RelayClient.Quarantine::count)
                + count(letters, DeadLetters.Waiting::total)
                + count(parked, page -> page.items().size())
                + count(lagging, found -> found.groups().total())
                + count(cluster, found -> found.shortages().size());
    }

    private static <T> long count(Reading<T> reading, ToLongFunction<T> size) {
        T content = reading.content();
        return content == null ? 0 : size.applyAsLong(content);
    }
}
