package io.highwater.console.page.map;

import io.highwater.console.flow.Diagnosis;
import io.highwater.console.flow.Link;
import io.highwater.console.flow.Observation;
import io.highwater.console.flow.Rates;
import io.highwater.console.flow.Topology;
import io.highwater.console.page.map.MapNode.Inflow;
import io.highwater.console.service.Health;
import io.highwater.console.service.RelayClient;
import io.highwater.console.web.Formats;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates the map's nodes from an observation. Only the root causes in the diagnosis are red.
record MapNodeFactory(Observation seen, Diagnosis diagnosis, Rates rates, Instant now) {
    private static final String UNKNOWN = "not known";

    MapNode service(String name) {
        Health health = seen.processes().get(name);
        boolean isBlamed = diagnosis.blames(Link.SERVICE, name) || diagnosis.blames(Link.RELAY, name);
        boolean refuses = health != null && !health.refusing().isEmpty();
        String running = isBlamed ? "not healthy" : refuses ? "refusing" : "up";
        String state = health == null ? UNKNOWN : health.isDown() ? "down" : running;
        String page = name.equals(Topology.RELAY) ? "/relay" : "/break";
        return new MapNode(
                "service-" + name,
                name,
                state + instances(health),
                tone(state, isBlamed, refuses || lacksInstance(health)),
                page,
                Inflow.NONE);
    }

    MapNode outbox(Topology.Outbox outbox) {
        Health health = seen.processes().get(outbox.service());
        RelayClient.Source source = seen.sources().get(outbox.name());
        boolean isBlamed = diagnosis.blames(Link.DATABASE, outbox.name());
        boolean isSeen = (health != null && !health.isDown()) || (source != null && source.isFlowing());
        String state = isBlamed ? "down" : isSeen ? "up" : UNKNOWN;
        return new MapNode(
                "outbox-" + outbox.name(), outbox.name(), state, tone(state, isBlamed, false), "/relay", Inflow.NONE);
    }

    MapNode source(Topology.Outbox outbox) {
        String id = "source-" + outbox.name();
        RelayClient.Source source = seen.sources().get(outbox.name());
        if (source == null) {
            boolean isDown = diagnosis.blames(Link.RELAY);
            return new MapNode(
                    id, outbox.name(), isDown ? "down" : UNKNOWN, isDown ? "bad" : "", "/relay", Inflow.NONE);
        }
        String state = source.condition().replace('_', ' ').toLowerCase(Locale.ROOT);
        String tone = tone(state, diagnosis.blames(Link.SOURCE, outbox.name()), !source.isFlowing());
        Long lagBytes = source.lagBytes();
        return new MapNode(
                id,
                outbox.name(),
                state,
                tone,
                "/relay",
                inflow(outbox, lagBytes == null ? "" : "WAL " + Formats.size(lagBytes)));
    }

    MapNode brokers() {
        String state = seen.brokers()
                .map(brokers -> brokers.up() == 0
                        ? "down"
                        : "%s of %s brokers up"
                                .formatted(
                                        brokers.up(),
                                        brokers.up() + brokers.down().size()))
                .orElse(UNKNOWN);
        boolean lacksOne =
                seen.brokers().filter(brokers -> !brokers.down().isEmpty()).isPresent();
        return new MapNode(
                "brokers",
                "brokers",
                state,
                tone(state, diagnosis.blames(Link.BROKERS), lacksOne),
                "/cluster",
                Inflow.NONE);
    }

    MapNode topic(String name) {
        Observation.Log log = seen.topics().get(name);
        String state = log == null ? UNKNOWN : describe(log);
        String lag = Topology.OUTBOXES.stream()
                .filter(outbox -> outbox.topics().contains(name))
                .flatMap(outbox -> Stream.ofNullable(seen.sources().get(outbox.name())))
                .map(RelayClient.Source::lag)
                .max(Comparator.naturalOrder())
                .map(age -> "lag " + Formats.duration(age))
                .orElse("");
        String tone = tone(state, diagnosis.blames(Link.TOPIC, name), diagnosis.blames(Link.BROKERS));
        return new MapNode("topic-" + name, name, state, tone, "/cluster/topics/" + name, inflow(name, lag));
    }

    MapNode consumer(Topology.Subscription subscription) {
        String process = subscription.process();
        Observation.Backlog backlog = seen.backlogs().get(subscription);
        Health health = seen.processes().get(process);
        boolean isDown = health != null && health.isDown();
        boolean isBehind = diagnosis.blames(Link.CONSUMER, process);
        boolean waits = health != null
                && (health.missesDatabase() || !health.waitingFor().isEmpty());
        String state = isDown ? "down" : isBehind ? "stands still" : waits ? "waiting" : describe(backlog);
        return new MapNode(
                "consumer-%s-%s".formatted(process, subscription.topic()),
                process,
                state + instances(health),
                tone(
                        state,
                        isDown || isBehind,
                        waits || lacksInstance(health) || (backlog != null && !backlog.hasMembers())),
                "/cluster/groups?q=" + process,
                inflow(subscription, backlog == null ? "" : lag(backlog)));
    }

    MapNode providersOf(String service) {
        Health health = seen.processes().get(service);
        boolean isBlamed = diagnosis.blames(Link.PROVIDER);
        String state = isBlamed ? "circuit open" : health == null || health.isDown() ? UNKNOWN : "in use";
        return new MapNode(
                "providers", "providers", state, tone(state, isBlamed, false), "/attention#parked", Inflow.NONE);
    }

    private static String instances(@Nullable Health health) {
        return health == null || health.instances() == 1
                ? ""
                : " · %s of %s".formatted(health.well(), health.instances());
    }

    private static boolean lacksInstance(@Nullable Health health) {
        return health != null && health.instances() > 1 && health.well() < health.instances();
    }

    private static String describe(Observation.Log log) {
        if (log.partitions() == 0) {
            return "missing";
        }
        return log.leaderless() > 0
                ? "no leader"
                : log.partitions() + (log.partitions() == 1 ? " partition" : " partitions");
    }

    private static String describe(Observation.@Nullable Backlog backlog) {
        return backlog == null ? UNKNOWN : backlog.hasMembers() ? "reading" : "no member";
    }

    private static String lag(Observation.Backlog backlog) {
        return "lag " + backlog.records() + (backlog.records() == 0 ? "" : " · " + Formats.duration(backlog.age()));
    }

    private Inflow inflow(Object counter, String lag) {
        var rate = rates.perSecond(counter, now);
        return new Inflow(rate.isEmpty() ? "" : Formats.decimal(rate.getAsDouble()) + "/s", lag, rate.orElse(0) > 0);
    }

    private static String tone(String state, boolean isBlamed, boolean waits) {
        if (isBlamed) {
            return "bad";
        }
        return state.equals(UNKNOWN) ? "" : waits ? "warn" : "good";
    }
}
