package io.highwater.notification.delivery;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.ProviderRecords;
import io.highwater.notification.channel.Providers;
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

/// Use case: a turn of the [Dispatcher]. What attempts did is stored, and what is due is leased for the next ones:
/// one transaction, however many deliveries there are.
@Service
public class TakeTurn {
    private final Deliveries deliveries;
    private final Consequences consequences;
    private final Providers providers;
    private final ProviderRecords records;
    private final DeliverySettings settings;
    private final Clock clock;

    TakeTurn(
            Deliveries deliveries,
            Consequences consequences,
            Providers providers,
            ProviderRecords records,
            DeliverySettings settings,
            Clock clock) {
        this.deliveries = deliveries;
        this.consequences = consequences;
        this.providers = providers;
        this.records = records;
        this.settings = settings;
        this.clock = clock;
    }

    /// @param stored those whose outcome was stored
    /// @param erased those that exist no more; any other's lease has passed to another process
    /// @param leased now to be attempted
    record Turn(Map<UUID, Delivery> stored, Set<UUID> erased, List<LeasedDelivery> leased) {}

    /// @param line  what this process attempts: first attempts or retries
    /// @param rooms how many more may be under way, by channel
    @Transactional
    Turn handle(DeliveryStatus line, Collection<Outcome> outcomes, Map<Channel, Integer> rooms) {
        if (outcomes.isEmpty()) {
            return new Turn(Map.of(), Set.of(), lease(line, rooms));
        }
        var ids = outcomes.stream().map(Outcome::deliveryId).toList();
        var found = deliveries.findForUpdate(ids.toArray(UUID[]::new)).stream()
                .collect(Collectors.toMap(Delivery::getId, Function.identity()));
        var erased = ids.stream().filter(id -> !found.containsKey(id)).collect(Collectors.toSet());
        return new Turn(store(outcomes, found), erased, lease(line, rooms));
    }

    private Map<UUID, Delivery> store(Collection<Outcome> outcomes, Map<UUID, Delivery> found) {
        var stored = new HashMap<UUID, Delivery>();
        for (var outcome : outcomes) {
            var delivery = found.get(outcome.deliveryId());
            if (delivery != null && outcome.isCurrent(delivery)) {
                outcome.change().accept(delivery);
                consequences.of(delivery);
                stored.put(delivery.getId(), delivery);
            }
        }
        records.store();
        return stored;
    }

    private List<LeasedDelivery> lease(DeliveryStatus line, Map<Channel, Integer> rooms) {
        if (rooms.isEmpty()) {
            return List.of();
        }
        var now = clock.instant();
        var due = deliveries.findDue(
                line.name(),
                rooms.keySet().stream().map(Channel::name).toArray(String[]::new),
                rooms.values().toArray(Integer[]::new),
                now);
        var leased = new ArrayList<LeasedDelivery>();
        for (var row : due) {
            var delivery = (Delivery) row[0];
            delivery.lease(new Lease(
                    UUID.randomUUID(), now.plus(leaseOf(delivery.notice().channel()))));
            leased.add(new LeasedDelivery(delivery, (Long) row[1]));
        }
        return leased;
    }

    /// Longer than any call.
    private Duration leaseOf(Channel channel) {
        var calls = providers.timeLimit(channel).multipliedBy(2);
        return calls.compareTo(settings.lease()) > 0 ? calls : settings.lease();
    }
}
