package io.highwater.console.flow;

import io.highwater.console.service.Health;
import io.highwater.console.service.RelayClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/// The rules of a [Diagnosis], ordered from links without dependencies to links that depend on all others. A stalled
/// link is reported only if all its dependencies are known to work.
final class DiagnosisRules {

    /// Components of a health report that have a rule of their own.
    private static final Set<String> OTHER_LINKS = Set.of("db", "listeners", "providers");

    private final Observation seen;
    private final Duration tooLong;

    DiagnosisRules(Observation seen, Duration tooLong) {
        this.seen = seen;
        this.tooLong = tooLong;
    }

    List<RootCause> stops() {
        return Stream.of(
                        brokers().or(this::brokersOfRelay).stream(),
                        databases().or(this::databasesOfRelay).stream(),
                        each(seen.processes(), this::process),
                        each(topics(), this::topic),
                        each(seen.sources(), this::source),
                        each(seen.processes(), this::consumer),
                        providers())
                .flatMap(stops -> stops)
                .toList();
    }

    private Optional<RootCause> brokers() {
        return seen.brokers().filter(_ -> !clusterWorks()).map(brokers -> {
            var down = brokers.down().stream().map(String::valueOf).toList();
            if (!brokers.problem().isEmpty()) {
                return new RootCause(Link.BROKERS, down, "The brokers cannot be used", brokers.problem());
            }
            return new RootCause(
                    Link.BROKERS,
                    down,
                    brokers.hasMajority() ? "Partitions have lost their brokers" : "The brokers have no majority",
                    "%s of %s brokers answer. Down: %s. Messages wait in the outboxes."
                            .formatted(brokers.up(), brokers.up() + down.size(), String.join(", ", down)));
        });
    }

    /// Detects a cluster that responds to the console but not to the relay.
    private Optional<RootCause> brokersOfRelay() {
        return each(
                        seen.sources(),
                        (name, source) -> source.waitsForBroker() && hasAllItNeeds(name, source)
                                ? Optional.of(new RootCause(
                                        Link.BROKERS,
                                        List.of(),
                                        "The brokers hold up the relay",
                                        sentence(source.cause())))
                                : Optional.empty())
                .findFirst();
    }

    private boolean clusterWorks() {
        boolean allHaveLeaders = seen.topics().values().stream().allMatch(log -> log.leaderless() == 0);
        return seen.brokers()
                .filter(brokers -> brokers.hasMajority()
                        && (allHaveLeaders || brokers.down().isEmpty()))
                .isPresent();
    }

    private Optional<RootCause> databases() {
        List<String> down = downDatabases();
        if (down.isEmpty()) {
            return Optional.empty();
        }
        String names = String.join(", ", down);
        return Optional.of(
                down.size() == 1
                        ? new RootCause(
                                Link.DATABASE,
                                down,
                                "The database %s is down".formatted(names),
                                "Its service runs, and gets no answer from it.")
                        : new RootCause(
                                Link.DATABASE,
                                down,
                                "PostgreSQL is down",
                                "The services run, and get no answer from these databases: %s.".formatted(names)));
    }

    /// Detects databases that the services can reach, but that reject or block the relay.
    private Optional<RootCause> databasesOfRelay() {
        var waiting = new TreeMap<>(seen.sources());
        waiting.values().removeIf(source -> !source.waitsForDatabase());
        return Optional.ofNullable(waiting.firstEntry())
                .map(first -> new RootCause(
                        Link.DATABASE,
                        List.copyOf(waiting.keySet()),
                        "PostgreSQL holds up the relay",
                        "%s: %s"
                                .formatted(
                                        String.join(", ", waiting.keySet()),
                                        sentence(first.getValue().cause()))));
    }

    private List<String> downDatabases() {
        return seen.processes().entrySet().stream()
                .filter(process -> process.getValue().missesDatabase())
                .flatMap(process -> Topology.outboxOf(process.getKey()).stream())
                .map(Topology.Outbox::name)
                .distinct()
                .sorted()
                .toList();
    }

    private Optional<RootCause> process(String name, Health health) {
        if (name.equals(Topology.RELAY)) {
            return Optional.of(new RootCause(
                            Link.RELAY,
                            name,
                            "The relay is down",
                            "outbox-relay does not answer. Messages wait in the outboxes."))
                    .filter(_ -> health.isDown());
        }
        if (health.isDown()) {
            return Optional.of(new RootCause(
                    Link.SERVICE, name, name + " is down", "It does not answer. Its messages wait in their topics."));
        }
        var failing = health.failing().stream()
                .filter(part -> !OTHER_LINKS.contains(part))
                .toList();
        return failing.isEmpty() || health.missesDatabase()
                ? Optional.empty()
                : Optional.of(new RootCause(
                        Link.SERVICE,
                        name,
                        name + " is not healthy",
                        "These of its checks fail: %s.".formatted(String.join(", ", failing))));
    }

    /// Returns the observed topics, plus those of any application that the relay reports as missing.
    private Map<String, Observation.Log> topics() {
        var topics = new HashMap<>(seen.topics());
        seen.sources()
                .values()
                .forEach(source -> missedBy(source).ifPresent(topic -> topics.put(topic, new Observation.Log(0, 0))));
        return topics;
    }

    private static Optional<String> missedBy(RelayClient.Source source) {
        return Optional.ofNullable(source.missingTopic());
    }

    private Optional<RootCause> topic(String name, Observation.Log log) {
        if (!clusterWorks() || works(log)) {
            return Optional.empty();
        }
        return Optional.of(
                log.partitions() == 0
                        ? new RootCause(
                                Link.TOPIC,
                                name,
                                "The topic %s does not exist".formatted(name),
                                "The service that owns a topic creates it. Until then the relay holds its messages.")
                        : new RootCause(
                                Link.TOPIC,
                                name,
                                "The topic %s has no leader".formatted(name),
                                "%s of its %s partitions have none.".formatted(log.leaderless(), log.partitions())));
    }

    private static boolean works(Observation.Log log) {
        return log.partitions() > 0 && log.leaderless() == 0;
    }

    private boolean topicsWork(List<String> names) {
        var topics = topics();
        return clusterWorks() && names.stream().map(topics::get).allMatch(log -> log != null && works(log));
    }

    private Optional<RootCause> source(String name, RelayClient.Source source) {
        String title = "The relay's source " + name;
        if (source.isPaused()) {
            return Optional.of(new RootCause(
                    Link.SOURCE, name, title + " is paused", "Messages wait in its outbox until it is resumed."));
        }
        boolean keepsUp = source.isFlowing() && source.lag().compareTo(tooLong) < 0;
        boolean waitsForOthers = source.isStandby() || source.waitsForDatabase() || source.waitsForBroker();
        if (keepsUp || waitsForOthers || !hasAllItNeeds(name, source)) {
            return Optional.empty();
        }
        String cause = source.isFlowing()
                ? "a row has waited for %s s".formatted(source.lagSeconds())
                : source.cause().isEmpty() ? "it is " + source.state() : source.cause();
        return Optional.of(new RootCause(Link.SOURCE, name, title + " does not send", sentence(cause)));
    }

    private boolean hasAllItNeeds(String name, RelayClient.Source source) {
        var outbox = Topology.OUTBOXES.stream()
                .filter(known -> known.name().equals(name))
                .toList();
        var topics =
                Stream.concat(outbox.stream().flatMap(known -> known.topics().stream()), missedBy(source).stream());
        return topicsWork(topics.toList())
                && !downDatabases().contains(name)
                && outbox.stream().allMatch(known -> seen.processes().containsKey(known.service()));
    }

    private Optional<RootCause> consumer(String process, Health health) {
        var subscriptions = Topology.SUBSCRIPTIONS.stream()
                .filter(subscription -> subscription.process().equals(process))
                .toList();
        if (health.isDown()
                || health.missesDatabase()
                || !topicsWork(
                        subscriptions.stream().map(Topology.Subscription::topic).toList())) {
            return Optional.empty();
        }
        return Stream.of(
                        health.stopped().stream().map(why -> "its listener has stopped: " + why),
                        health.waitingFor().stream().map(what -> "it waits for " + what),
                        subscriptions.stream().flatMap(subscription -> lag(subscription).stream()))
                .flatMap(causes -> causes)
                .findFirst()
                .map(cause -> new RootCause(
                        Link.CONSUMER, process, "The consumer of %s stands still".formatted(process), sentence(cause)));
    }

    private Optional<String> lag(Topology.Subscription subscription) {
        return Optional.ofNullable(seen.backlogs().get(subscription))
                .filter(backlog -> backlog.age().compareTo(tooLong) >= 0)
                .map(backlog -> "a record in %s has waited for %s s. %s"
                        .formatted(
                                subscription.topic(),
                                backlog.age().toSeconds(),
                                backlog.hasMembers()
                                        ? "The consumer is slow, or fails on it"
                                        : "Its group has no member"));
    }

    private Stream<RootCause> providers() {
        return seen.processes().values().stream()
                .flatMap(health -> health.openCircuits().stream())
                .distinct()
                .sorted()
                .map(channel -> new RootCause(
                        Link.PROVIDER,
                        channel,
                        "The provider of %s fails".formatted(channel),
                        "Its circuit has opened. What is meant for it waits, and all else goes on."));
    }

    private static <T> Stream<RootCause> each(Map<String, T> byName, BiFunction<String, T, Optional<RootCause>> rule) {
        return new TreeMap<>(byName)
                .entrySet().stream().flatMap(named -> rule.apply(named.getKey(), named.getValue()).stream());
    }

    private static String sentence(String text) {
        return StringUtils.capitalize(text) + (text.endsWith(".") ? "" : ".");
    }
}
