package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.ProviderGateway;
import io.highwater.notification.channel.ProviderRecords;
import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.delivery.DeliverySettings;
import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.Lease;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Runs the database work of one [DeliveryDispatcher] cycle in a single transaction: stores the outcomes of finished
/// attempts, and leases the deliveries that are due.
@Service
public class DispatchCycle {
    private final DeliveryRepository deliveries;
    private final DeliveryFailureHandler failures;
    private final ProviderGateway providers;
    private final ProviderRecords records;
    private final DeliverySettings settings;
    private final Clock clock;

    DispatchCycle(
            DeliveryRepository deliveries,
            DeliveryFailureHandler failures,
            ProviderGateway providers,
            ProviderRecords records,
            DeliverySettings settings,
            Clock clock) {
        this.deliveries = deliveries;
        this.failures = failures;
        this.providers = providers;
        this.records = records;
        this.settings = settings;
        this.clock = clock;
    }

    /// @param stored the deliveries whose outcome was stored, which excludes those with a lost lease
    /// @param erased the ids of deliveries that were deleted during their attempt
    /// @param leased the deliveries to attempt next
    record Result(Map<UUID, Delivery> stored, Set<UUID> erased, List<LeasedDelivery> leased) {}

    /// @param dueStatus the status to lease: `PENDING` for first attempts, or `RETRYING`
    /// @param capacities the maximum number of deliveries to lease, by channel
    @Transactional
    Result run(DeliveryStatus dueStatus, Collection<PendingOutcome> outcomes, Map<Channel, Integer> capacities) {
        if (outcomes.isEmpty()) {
            return new Result(Map.of(), Set.of(), lease(dueStatus, capacities));
        }
        var ids = outcomes.stream().map(PendingOutcome::deliveryId).toList();
        var found = deliveries.findForUpdate(ids.toArray(UUID[]::new)).stream()
                .collect(Collectors.toMap(Delivery::getId, Function.identity()));
        var erased = ids.stream().filter(id -> !found.containsKey(id)).collect(Collectors.toSet());
        return new Result(store(outcomes, found), erased, lease(dueStatus, capacities));
    }

    private Map<UUID, Delivery> store(Collection<PendingOutcome> outcomes, Map<UUID, Delivery> found) {
        var stored = new HashMap<UUID, Delivery>();
        for (var outcome : outcomes) {
            var delivery = found.get(outcome.deliveryId());
            if (delivery != null && outcome.isCurrent(delivery)) {
                outcome.change().accept(delivery);
                failures.handle(delivery);
                stored.put(delivery.getId(), delivery);
            }
        }
        records.store();
        return stored;
    }

    private List<LeasedDelivery> lease(DeliveryStatus dueStatus, Map<Channel, Integer> capacities) {
        if (capacities.isEmpty()) {
            return List.of();
        }
        var now = clock.instant();
        var due = deliveries.findDue(
                dueStatus.name(),
                capacities.keySet().stream().map(Channel::name).toArray(String[]::new),
                capacities.values().toArray(Integer[]::new),
                now);
        var leased = new ArrayList<LeasedDelivery>();
        for (var row : due) {
            var delivery = (Delivery) row[0];
            delivery.lease(new Lease(
                    UUID.randomUUID(), now.plus(leaseOf(delivery.notification().channel()))));
            leased.add(new LeasedDelivery(delivery, (Long) row[1]));
        }
        return List.copyOf(leased);
    }

    /// Returns the lease duration, which is at least twice the channel's call timeout.
    private Duration leaseOf(Channel channel) {
        var calls = providers.timeLimit(channel).multipliedBy(2);
        return calls.compareTo(settings.lease()) > 0 ? calls : settings.lease();
    }
}
