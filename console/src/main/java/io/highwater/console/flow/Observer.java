package io.highwater.console.flow;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.access.Operator;
import io.highwater.console.kafka.Brokers;
import io.highwater.console.kafka.Cluster;
import io.highwater.console.kafka.Topic;
import io.highwater.console.kafka.Topics;
import io.highwater.console.kafka.group.Group;
import io.highwater.console.kafka.group.Groups;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Reading;
import io.highwater.console.reading.Readings;
import io.highwater.console.service.Health;
import io.highwater.console.service.HealthChecks;
import io.highwater.console.service.RelayClient;
import io.highwater.console.settings.ConsoleSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/// Collects the platform's state when a page requests it. Never polls in the background.
@Component
public final class Observer {
    private final HealthChecks checks;
    private final RelayClient relay;
    private final Brokers brokers;
    private final Topics topics;
    private final Groups groups;
    private final Readings readings;
    private final Duration tooLong;
    private final Rates rates = new Rates();

    Observer(
            HealthChecks checks,
            RelayClient relay,
            Brokers brokers,
            Topics topics,
            Groups groups,
            Readings readings,
            ConsoleSettings settings) {
        this.checks = checks;
        this.relay = relay;
        this.brokers = brokers;
        this.topics = topics;
        this.groups = groups;
        this.readings = readings;
        this.tooLong = settings.attentionAfter();
    }

    /// Returns the platform's state, waiting at most three seconds.
    public Observation observe(Operator operator) {
        var health = new TreeMap<String, Reading<Health>>();
        checks.processes()
                .forEach(name -> health.put(name, readings.latest(() -> checks.of(operator, name), "health", name)));
        var sources = sources(operator);
        var quorum = readings.latest(this::quorum, "quorum");
        var logs = readings.latest(this::logs, "logs");
        var backlogs = readings.latest(this::backlogs, "backlogs");

        var processes = new HashMap<String, Health>();
        health.forEach((name, reading) ->
                Optional.ofNullable(reading.content()).ifPresent(known -> processes.put(name, known)));
        var all = new LinkedHashMap<String, Reading<?>>(health);
        all.put("the relay's sources", sources);
        all.put("the brokers", quorum);
        all.put("the topics", logs);
        all.put("the consumers", backlogs);
        return new Observation(
                processes,
                sources.orElse(Map.of()),
                Optional.ofNullable(quorum.content()),
                logs.orElse(Map.of()),
                backlogs.orElse(Map.of()),
                gaps(all));
    }

    public Diagnosis diagnose(Operator operator) {
        return diagnose(observe(operator));
    }

    public Diagnosis diagnose(Observation seen) {
        return Diagnosis.of(seen, tooLong);
    }

    /// Returns the relay's sources by name.
    public Reading<Map<String, RelayClient.Source>> sources(Operator operator) {
        return readings.latest(() -> counted(relay.sources(operator).sources()), "sources");
    }

    public Rates rates() {
        return rates;
    }

    private Map<String, RelayClient.Source> counted(Map<String, RelayClient.Source> sources) {
        for (var outbox : Topology.OUTBOXES) {
            RelayClient.Source source = sources.get(outbox.name());
            if (source != null) {
                rates.note(outbox, source.sent(), Instant.now());
            }
        }
        return sources;
    }

    private Observation.Quorum quorum() {
        try {
            Cluster cluster = brokers.describe();
            var down = cluster.brokers().stream()
                    .filter(broker -> broker.address().isEmpty())
                    .map(Cluster.Broker::id)
                    .toList();
            return new Observation.Quorum(cluster.brokersUp(), down, "");
        } catch (ProblemException e) {
            // A cluster that denies the console access may still be healthy.
            if (e.status().is4xxClientError()) {
                throw e;
            }
            return new Observation.Quorum(0, List.of(), String.valueOf(e.getMessage()));
        }
    }

    private Map<String, Observation.Log> logs() {
        var logs = new HashMap<String, Observation.Log>();
        Topology.TOPICS.forEach(name -> logs.put(name, new Observation.Log(0, 0)));
        var found = topics.describe(Topology.TOPICS);
        for (Topic topic : found) {
            long leaderless = topic.partitions().stream()
                    .filter(partition -> !partition.hasLeader())
                    .count();
            logs.put(topic.name(), new Observation.Log(topic.partitions().size(), leaderless));
        }
        var ends = new HashMap<String, Long>();
        topics.ends(found.stream().flatMap(topic -> topic.partitions().stream()).toList())
                .forEach((id, end) -> ends.merge(id.topic(), end, Long::sum));
        ends.forEach((topic, end) -> rates.note(topic, end, Instant.now()));
        return logs;
    }

    private Map<Topology.Subscription, Observation.Backlog> backlogs() {
        var all = groups.subscribedTo(Topology::topicsOf);
        var backlogs = new HashMap<Topology.Subscription, Observation.Backlog>();
        for (var subscription : Topology.SUBSCRIPTIONS) {
            slowestReader(subscription, all)
                    .ifPresent(group -> backlogs.put(subscription, backlog(subscription, group)));
        }
        return backlogs;
    }

    /// Returns the group whose lag represents the subscription. A service's listeners and sagas have a group each,
    /// and only committed offsets show which one reads a topic. Groups with the service's prefix are generations of
    /// a read model, and the one with the least lag serves queries.
    static Optional<Group> slowestReader(Topology.Subscription subscription, List<Group> all) {
        var candidates = all.stream()
                .filter(group ->
                        subscription.isReadBy(group.name()) && group.problem().isEmpty())
                .map(group -> group.in(subscription.topic()))
                .toList();
        List<String> own = ServiceCatalog.current().get(subscription.process()).groups();
        return candidates.stream()
                .filter(group ->
                        own.contains(group.name()) && group.committedTopics().contains(subscription.topic()))
                .max(Comparator.comparing(Group::age))
                .or(() -> candidates.stream().min(Comparator.comparing(Group::age)));
    }

    private Observation.Backlog backlog(Topology.Subscription subscription, Group group) {
        rates.note(
                subscription,
                group.positions().stream().mapToLong(Group.Position::offset).sum(),
                Instant.now());
        // If no record is waiting, the remaining offsets are transaction markers.
        long records = group.positions().stream()
                .filter(position -> !Duration.ZERO.equals(position.age()))
                .mapToLong(Group.Position::lag)
                .sum();
        return new Observation.Backlog(records, group.age(), !group.state().equals("EMPTY"));
    }

    /// Returns one message per distinct error, listing the readings that it prevented.
    private static List<String> gaps(Map<String, Reading<?>> readings) {
        var hidden = new LinkedHashMap<String, List<String>>();
        readings.forEach((what, reading) -> hidden.computeIfAbsent(reading.problem(), _ -> new ArrayList<>())
                .add(what));
        hidden.remove("");
        return hidden.entrySet().stream()
                .map(gap -> "Not known: %s. %s".formatted(String.join(", ", gap.getValue()), gap.getKey()))
                .toList();
    }
}
