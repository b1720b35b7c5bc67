package io.highwater.console.page.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.flow.Observer;
import io.highwater.console.kafka.Brokers;
import io.highwater.console.kafka.group.Groups;
import io.highwater.console.reading.Readings;
import io.highwater.console.settings.ConsoleSettings;
import io.highwater.console.shop.NotificationClient;
import io.highwater.console.shop.Order;
import io.highwater.console.shop.OrderClient;
import io.highwater.console.shop.RelayClient;
import io.highwater.console.shop.SagaClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Collects the [Findings], and remembers their number for the navigation of all pages.
///
/// Thread-safety: any thread.
@Component
final class FindingsCollector {
    private static final int PENDING_ORDERS = 100;
    private static final int CHECKED_ORDERS = 10;
    private static final int QUARANTINED_ROWS = 3;

    private final OrderClient orders;
    private final SagaClient sagas;
    private final RelayClient relay;
    private final NotificationClient notifications;
    private final DeadLetters letters;
    private final Groups groups;
    private final Brokers brokers;
    private final Observer observer;
    private final Readings readings;
    private final Duration tooLong;
    private volatile Tally last = new Tally(0, Instant.EPOCH);

    private record Tally(long count, Instant at) {}

    FindingsCollector(
            OrderClient orders,
            SagaClient sagas,
            RelayClient relay,
            NotificationClient notifications,
            DeadLetters letters,
            Groups groups,
            Brokers brokers,
            Observer observer,
            Readings readings,
            ConsoleSettings settings) {
        this.orders = orders;
        this.sagas = sagas;
        this.relay = relay;
        this.notifications = notifications;
        this.letters = letters;
        this.groups = groups;
        this.brokers = brokers;
        this.observer = observer;
        this.readings = readings;
        this.tooLong = settings.attentionAfter();
    }

    Findings take(Operator operator) {
        var findings = new Findings(
                readings.latest(() -> sagas.stuck(operator, tooLong), "stuck sagas"),
                readings.latest(() -> withoutSaga(operator), "orders without a saga"),
                readings.latest(() -> relay.quarantine(operator, QUARANTINED_ROWS), "quarantine", QUARANTINED_ROWS),
                readings.latest(letters::all, "dead letters"),
                readings.latest(() -> notifications.parked(operator), "parked"),
                readings.latest(() -> groups.lagging(tooLong), "lagging groups"),
                readings.latest(brokers::describe, "replication"),
                observer.diagnose(operator));
        last = new Tally(findings.count(), Instant.now());
        return findings;
    }

    /// Empty when the last survey is older. It asks no other process.
    Optional<Long> countWithin(Duration age) {
        return Optional.of(last)
                .filter(tally -> tally.at.plus(age).isAfter(Instant.now()))
                .map(Tally::count);
    }

    private List<Order> withoutSaga(Operator operator) {
        Instant late = Instant.now().minus(tooLong);
        return orders.inStatus(operator, "PENDING", "", PENDING_ORDERS).orders().stream()
                .filter(order -> order.isPending() && order.placedAt().isBefore(late))
                .limit(CHECKED_ORDERS)
                .filter(order -> !sagas.existsFor(operator, order.orderId()))
                .toList();
    }
}
